// On paper, each scene of the guide stands beside the step that it shows. This gives both a row in the grid of
// guide.css. A page may break between rows, so a scene never spans several.

/** @param {Element} lesson */
function pairScenes(lesson) {
  const steps = /** @type {NodeListOf<HTMLElement>} */ (lesson.querySelectorAll('.steps > li'));
  for (const [at, step] of steps.entries()) {
    const scene = step.matches('[data-ds-still]') ? document.getElementById(step.dataset['dsFor'] ?? '') : null;
    for (const each of [step, scene]) each?.style.setProperty('--row', `${at + 1}`);
  }
  lesson.classList.add('paired');
}

addEventListener('beforeprint', () => document.querySelectorAll('ds-steps').forEach(pairScenes));
