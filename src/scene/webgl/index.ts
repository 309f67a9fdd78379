/** The 3D painter. It is lazy-loaded, and is the only part of the library that imports three.js. */
export { SharedRenderer } from './shared-renderer.ts';
export { WebglPainter } from './painter.ts';
