// Gives each box of markup in the guide its colours and its Copy button.
import { copyButton, libraryUrl, scriptTag, showMarkup, withSpace } from './copy-markup.js';
import { one } from './dom.js';
import { whenChapterIsNear } from './near-chapters.js';

/** @param {Element} box */
function decorate(box) {
  const code = one('pre code', HTMLElement, box);
  const shown = code.textContent;
  const tag = shown.slice(shown.indexOf('<ds-'));
  // A copy must work on any host, so it has the full address of the library, which is too long to show.
  const copied = shown.startsWith('<script') ? shown.replace(/(?<=src=")[^"]+/, libraryUrl) : `${scriptTag}\n${tag}`;
  showMarkup(code, shown);

  const name = /ds-[\w-]+/.exec(tag)?.[0];
  // A scenario that comes with a chart needs more space than the bare tag, as its card in the gallery does.
  const card = `${name}-${/scenario="([^"]+)/.exec(tag)?.[1]}`;
  const label = `Copy the markup of ${name}`;
  one('.actions', HTMLElement, box).prepend(copyButton(() => withSpace(copied, card), label));
}

document.querySelectorAll('.markup:not(.chapter *)').forEach(decorate);
whenChapterIsNear((chapter) => chapter.querySelectorAll('.markup').forEach(decorate));
