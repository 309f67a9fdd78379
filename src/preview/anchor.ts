/**
 * Records the visible blocks. The returned function gives the scroll position that puts the first surviving one back in
 * place, or 0 if there is none. Not every browser has scroll anchoring.
 */
export function anchorOf(window: Window, others: readonly Element[] = []): () => number {
  const blocks = [
    ...others,
    ...window.document.body.querySelectorAll('p, h1, h2, h3, li, pre, table, figure, .ds-fence'),
  ]
    .map((element) => ({ element, box: element.getBoundingClientRect() }))
    .filter(({ box }) => window.scrollY > 0 && box.bottom > 0 && box.top < window.innerHeight);
  return () => {
    const kept = blocks.find(({ element }) => element.isConnected);
    return kept ? window.scrollY + kept.element.getBoundingClientRect().top - kept.box.top : 0;
  };
}
