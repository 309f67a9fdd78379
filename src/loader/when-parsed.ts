/**
 * Resolves once a classic script may import modules. Firefox ignores an import map that follows any request for a
 * module, and the site may have one in its footer.
 */
export async function whenParsed(): Promise<void> {
  if (document.readyState === 'loading')
    await new Promise((resolve) => document.addEventListener('readystatechange', resolve, { once: true }));
}
