/** Fits the page above the on-screen keyboard. Safari does not resize the page for it, but pans it out of view. */
export function fitAboveKeyboard(viewport: VisualViewport): void {
  const { style, classList } = document.body;
  function fit(): void {
    // A user who has zoomed in needs to pan.
    if (viewport.scale > 1.01) return;
    style.setProperty('--visible-height', `${viewport.height}px`);
    style.setProperty('--visible-top', `${viewport.offsetTop}px`);
    classList.toggle('short', viewport.height < 540);
  }
  viewport.addEventListener('resize', fit);
  viewport.addEventListener('scroll', fit);
  fit();
}
