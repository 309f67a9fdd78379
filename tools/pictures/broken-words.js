/**
 * Describes each visible word in an element that takes two lines, or that the window or an ancestor clips. This runs in
 * a page, so it has no imports.
 *
 * @param {Element} element
 */
export function brokenWords(element) {
  const problems = [];
  const texts = document.createTreeWalker(element, window.NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const text = texts.currentNode;
    if (!text.parentElement.checkVisibility({ visibilityProperty: true })) continue;
    const frames = [new window.DOMRect(0, 0, window.innerWidth, window.innerHeight)];
    for (let parent = text.parentElement; parent; parent = parent.parentElement)
      if (getComputedStyle(parent).overflow !== 'visible') frames.push(parent.getBoundingClientRect());
    for (const { 0: word, index } of text.data.matchAll(/\S+/g)) {
      const range = document.createRange();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      const { left, right, top, bottom } = range.getBoundingClientRect();
      const clips = (frame) => left < frame.left || right > frame.right || top < frame.top || bottom > frame.bottom;
      if (range.getClientRects().length > 1) problems.push(`“${word}” takes more than one line.`);
      else if (frames.some(clips)) problems.push(`“${word}” is clipped.`);
    }
  }
  return problems;
}
