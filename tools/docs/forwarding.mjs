/** Keeps links to the docs site working after a page or section has moved. `moved.mjs` says where each one went. */
import { movedExamples, movedSections, successors } from './moved.mjs';

/**
 * Where a fragment that a page lacks leads, or undefined if that is not known. It also runs in the page.
 *
 * @param {string} id
 * @param {Record<string, string[]>} sections - The page's entry in `movedSections`.
 * @param {string | undefined} successor
 * @param {(id: string) => boolean} isInPage
 */
export function destinationOf(id, sections, successor, isInPage) {
  // The id of a table's row starts with that of its section.
  for (let name = id; name; name = name.replace(/-?[^-]*$/, '')) {
    if (isInPage(name)) return `#${name}`;
    const address = Object.keys(sections).find((each) => sections[each].includes(name));
    if (address) return address;
  }
  return id && successor ? `${successor.split('#')[0]}#${id}` : successor;
}

/**
 * Runs in the page.
 *
 * @param {typeof destinationOf} find
 * @param {Record<string, string[]>} sections
 * @param {string | undefined} successor
 * @param {boolean} isGone
 */
function forward(find, sections, successor, isGone) {
  /** @param {string} id */
  const isInPage = (id) => document.getElementById(id) !== null;
  const follow = () => {
    const id = location.hash.slice(1);
    // A fragment with `=` holds a diagram's run, and names no section.
    if (!isGone && (!id || id.includes('=') || isInPage(id))) return;
    const address = find(id, sections, successor, isInPage);
    if (address) location.replace(address);
  };
  window.addEventListener('hashchange', follow);
  follow();
}

/**
 * The editor reads these to open an example by its former name.
 *
 * @param {string} file
 */
const formerExamples = (file) =>
  Object.entries(movedExamples)
    .filter(([former]) => `${former.split('/')[0]}.html` === file)
    .map(([former, name]) => `<data hidden data-former="docs/${former}" value="docs/${name}"></data>\n`)
    .join('');

/**
 * What goes at the end of a page, so that its former addresses keep working.
 *
 * @param {string} file
 */
export function forwarding(file, isGone = false) {
  const given = JSON.stringify([movedSections[file] ?? {}, successors[file] ?? '', isGone]);
  return `${formerExamples(file)}<script>(${forward})(${destinationOf}, ...${given})</script>\n`;
}

/**
 * The HTML that stands in for a page that is gone, or undefined if there was no such page.
 *
 * @param {string} file
 */
export function redirectPage(file) {
  if (!Object.hasOwn(successors, file)) return undefined;
  const link = `<a href="${successors[file]}">This page has moved.</a>`;
  return `<!doctype html><html lang="en"><title>Moved</title>${link}${forwarding(file, true)}</html>`;
}
