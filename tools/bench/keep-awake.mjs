/** Runs before the page's scripts. Diagrams then draw every frame, which a measure of the cost or rate of frames needs. */
export function keepAwake() {
  // A baseline may be older than the pacer's viewers.
  window.addEventListener('ds-ready', ({ target }) => target.engine?.session.pacer.viewers?.add(() => 0), true);
}
