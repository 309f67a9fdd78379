// On paper, each scene of the guide stands beside its steps. This gives them their rows in the grid of guide.css.

/** @param {Element} lesson */
function pairScenes(lesson) {
  const steps = [.../** @type {NodeListOf<HTMLElement>} */ (lesson.querySelectorAll('.steps > li'))];
  for (const [row, step] of steps.entries()) step.style.setProperty('--rows', `${row + 1}`);
  for (const scene of /** @type {NodeListOf<HTMLElement>} */ (lesson.querySelectorAll('.stage > [id]'))) {
    const chosen = steps.findIndex((step) => step.matches(`[data-ds-for="${scene.id}"][data-ds-still]`));
    /** @param {number} row */
    const isOwn = (row) => steps[row]?.dataset['dsFor'] === scene.id;
    let [first, last] = [chosen, chosen];
    while (isOwn(first - 1)) first -= 1;
    while (isOwn(last + 1)) last += 1;
    if (chosen < 0) continue;
    scene.style.setProperty('--rows', `${first + 1} / ${last + 2}`);
    // A page break would part these steps from their picture.
    for (const step of steps.slice(first + 1, last + 1)) step.classList.add('same-picture');
  }
  lesson.classList.add('paired');
}

addEventListener('beforeprint', () => document.querySelectorAll('ds-steps').forEach(pairScenes));
