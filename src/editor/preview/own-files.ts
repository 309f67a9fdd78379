/**
 * Adds a second Content Security Policy to the one in the markup. That one cannot name the page's origin, and in a sandboxed
 * frame Safari matches nothing with 'self'.
 */
export function allowOnlyOwnFiles(): void {
  const own = `'self' ${location.origin}`;
  const content = `default-src ${own}; style-src ${own} 'unsafe-inline'; img-src ${own} data: blob:`;
  document.head.append(
    Object.assign(document.createElement('meta'), { httpEquiv: 'Content-Security-Policy', content }),
  );
}
