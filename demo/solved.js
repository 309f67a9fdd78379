// Remembers on this device which chapters' challenges the reader has solved.
import { closest } from './dom.js';

/** @param {string} chapter */
const keyOf = (chapter) => `ds-guide:solved:${chapter}`;

/** @param {string} chapter */
function isStored(chapter) {
  try {
    return localStorage.getItem(keyOf(chapter)) === 'true';
  } catch {
    // Where storage is blocked, even reading `localStorage` throws.
    return false;
  }
}

/** @param {string} chapter */
function store(chapter) {
  try {
    localStorage.setItem(keyOf(chapter), 'true');
  } catch {
    // Storage is blocked or full, so the mark lasts only for this visit.
  }
}

/**
 * Calls `show` once with the id of each solved chapter: now for earlier visits, and later as the reader solves it, in
 * this tab or another.
 *
 * @param {(chapter: string) => void} show
 */
export function watchSolved(show) {
  const unsolved = new Set([...document.querySelectorAll('.chapter')].map(({ id }) => id));
  /** @param {string} chapter */
  const solve = (chapter) => unsolved.delete(chapter) && show(chapter);
  const restore = () => [...unsolved].filter(isStored).forEach(solve);
  restore();
  addEventListener('storage', restore);
  addEventListener('ds-solve', (event) => {
    // A challenge in a fold is an extra.
    const chapter = closest(event, '.steps')?.closest('.chapter')?.id;
    if (!chapter) return;
    store(chapter);
    solve(chapter);
  });
}
