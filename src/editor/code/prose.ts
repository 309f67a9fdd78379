import { html } from 'lit';

/** Renders the manifest's Markdown: code spans, and the text of links. It may quote the author, so it parses no HTML. */
export const prose = (markdown: string) =>
  markdown
    .replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .split(/`([^`]+)`/)
    .map((piece, at) => (at % 2 === 1 ? html`<code>${piece}</code>` : piece));
