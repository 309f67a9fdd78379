export type { NodeLayer } from './node-layer.ts';
export { styleProbeStyles } from './style-probe.ts';
export { problemList, problemListStyles } from './problem-list.ts';
export { Shell } from './shell.ts';
export { shellStyles } from './styles.ts';
export type { PlacedText, TextLayer } from './text-layer.ts';
