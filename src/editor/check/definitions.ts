/** In a worker, the bundler gives the site's protocols this module in place of `protocol.js`, which needs a DOM. */
export const definitions = new Map<string, unknown>();

export const defineProtocol = (tag: string, definition: unknown): void => void definitions.set(tag, definition);
