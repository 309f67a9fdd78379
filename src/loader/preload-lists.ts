/** The files of a diagram that matches the selector, by URL relative to the built `preload.ts`. */
export type PreloadList = readonly [selector: string, files: readonly string[]];

/** By tag. Only the build knows the names of its files, so `tools/build/preload-lists.mjs` fills this in. */
export const preloadLists: Readonly<Record<string, readonly PreloadList[]>> = {};
