/**
 * The `browser` field of `package.json` puts this in the place of `fence-heights.ts`. If a plugin runs in the reader's
 * browser, as in react-markdown, the code that measures a diagram would cost as much as the diagram itself.
 */
export function addHeights(): void {}
