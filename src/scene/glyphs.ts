/** Small silhouettes of the bodies, for legends and tables: SVG paths in a 16 × 16 box, filled by the even-odd rule. */
import type { PacketShape } from './picture.ts';

const circle = (x: number, y: number, r: number): string =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0-${2 * r} 0`;
const layer = (y: number, width = 12): string => `M2 ${y}h${width}v4H2Zm2 1.3v1.4h${width - 5}v-1.4Z`;
const drum = (y: number, height = 3): string => `M2 ${y}q6 3 12 0v${height}q-6 3-12 0Z`;

const shortRack = layer(7) + layer(12);
const shortDrums = `M2 8q6-2 12 0v2.2q-6 3-12 0Z${drum(11.2)}`;
const crown = 'M4 6.4 3 .8l3 2.4L8 0l2 3.2L13 .8l-1 5.6Z';
const tray = 'M1 8h4l1 2h4l1-2h4l-1 7H2Z';
const badge = circle(8, 8, 7);
const bulb = 'M5.5 11a5.5 5.5 0 1 1 5 0v1.5h-5ZM5 13.3h6v2.2H5Z';

export const GLYPHS = {
  rack: layer(1) + layer(6) + layer(11),
  'short-rack': layer(4) + layer(9),
  'crowned-rack': crown + shortRack,
  'placard-rack': `M4 0h8v5H8.6v2H7.4V5H4Zm1.2 1.2v2.6h5.6V1.2Z${shortRack}`,
  'capped-rack': `M8 .5l7 2.5-4 1.4v2H5v-2L1 3Z${shortRack}`,
  'crashed-rack': `M1 3.5 12.5.5l.9 3.4-11.5 3Z${layer(7, 6)}${layer(12, 6)}`,
  'frozen-rack': `M1 1h14v3l-2 3-2-3-2 3-2-3-2 3-2-3-2 3Z${layer(7, 6)}${layer(12, 6)}`,
  'stopped-rack': layer(2) + layer(7, 6) + layer(12, 6),
  drums: `M2 2.6q6-4 12 0v3.2q-6 3-12 0Z${drum(6.8)}${drum(10.8)}`,
  'crowned-drums': crown + shortDrums,
  'copy-drums': 'M2 2.6q6-4 12 0v11.2q-6 3-12 0ZM4.5 4.5v5h1.2V5.7h3.8V4.5Zm2.3 2.3v5h5v-5Z',
  discs: `M2 3.6q6-4 12 0v1.2q-6 3-12 0Z${[5.8, 8.8, 11.8].map((y) => drum(y, 2)).join('')}`,
  phone: 'M5 .5h6l1 1v13l-1 1H5l-1-1v-13ZM5.4 2.5v9h5.2v-9Z',
  orb: circle(8, 8, 6.6) + circle(8, 8, 3) + circle(8, 8, 1.2),
  'stopped-orb': `M14 7A6.5 6.5 0 1 0 7 14a6 6 0 0 1 7-7`,
  turntable: 'M0 7c0-6.5 16-6.5 16 0v3c0 5.5-16 5.5-16 0ZM3.5 6v2H8v2l4.5-3L8 4v2Z',
  shelf: 'M1 3h14v11H1Zm8 1L5 9h2.6L7 13l4-5H8.4Z',
  conveyor: `M3 3h4v4H3Zm6 0h4v4H9ZM3 8h10a2.5 2.5 0 0 1 0 5H3a2.5 2.5 0 0 1 0-5${[3.5, 8, 12.5].map((x) => circle(x, 10.5, 1)).join('')}`,
  tower: 'M7.4 0h1.2v2H13v2l-1 3H9.5l.5 6h3v2.5H3V13h3l.5-6H4L3 4V2h4.4ZM5 4l.5 1.6h5L11 4Z',
  funnel: 'M1 1h14L9.5 7.5V10H13v5H3v-5h3.5V7.5Z',
  cloud: 'M4 13a3.5 3.5 0 0 1-.4-7 4.5 4.5 0 0 1 8.8 0 3.5 3.5 0 0 1-.4 7Z',
  gate: 'M1 2h14v3h-1v10h-3V6H5v9H2V5H1Z',
  inbox: `${tray}M7 0h2v4h2.5L8 8.5 4.5 4H7Z`,
  outbox: `${tray}M7 8.5h2v-4h2.5L8 0 4.5 4.5H7Z`,
  bulb,
  'lit-bulb': `${bulb}M7.2 6.8 5.7 5.3l-1 1 2.5 2.5L11.5 4.5l-1-1Z`,
  'dark-bulb': bulb + circle(8, 6.1, 4),
  person: `${circle(8, 3.6, 3.2)}M6 7.5h4l3 8H3Z`,
  shop: 'M2.5 1.5h11l2 5.5H14v8H2V7H.5ZM4 8v4h4V8Zm5.5 0v7H12V8Z',
  'cart-orb': `M.5 1.5H4l.5 2h11l-2 7.5H4.5l-2-8h-2Z${circle(5.8, 13.6, 1.6)}${circle(12, 13.6, 1.6)}`,
  'coin-orb': `${circle(8, 8, 7)}${circle(8, 8, 5.2)}${circle(8, 8, 4.2)}M7.2 5.5h1.6v5H7.2Z`,
  'shelf-orb': 'M1 6h14v1.5H1Zm0 7.5h14V15H1ZM2.5 1.5H7v4H2.5Zm6.5 0h4.5v4H9ZM2.5 9H7v4H2.5ZM9 9h4.5v4H9Z',
  envelope: 'M1 3h14v10H1Zm1.5 1.3L8 9.8l5.5-5.5Z',
  ticket: `M8 .5 13.5 4v11.5h-11V4Z${circle(8, 4, 1)}M4.5 6.5v7h7v-7Z`,
  page: 'M3 1h10v14H3Zm2 3v1.4h6V4Zm0 3.3v1.4h6V7.3Zm0 3.3V12h4v-1.4Z',
  bookmark: 'M5 1h6v14l-3-3-3 3Z',
  record: 'M2.6 2.6h10.8v10.8H2.6Z',
  draft: 'M2 2h12v12H2Zm2 2v8h8V4Z',
  ballot: 'M8 .8 15.2 8 8 15.2.8 8Zm0 4L4.8 8 8 11.2 11.2 8Z',
  key: `M7.8 6.8H16v4.7h-2V9.2h-1v1.8h-2V9.2H7.8a4 4 0 1 1 0-2.4${circle(4, 8, 1.5)}`,
  pin: `${circle(8, 4.6, 4.2)}M7.1 8.8h1.8v7H7.1Z`,
  stopwatch: `M6 0h4v1.6H8.8V3H7.2V1.6H6Z${circle(8, 9.4, 6.4)}M8 9.4V4.6a4.8 4.8 0 0 1 4.8 4.8Z`,
  ring: circle(8, 8, 5.5) + circle(8, 8, 2.7),
  ball: circle(8, 8, 4.4),
  round: circle(8, 8, 6.4),
  tick: `${badge}M7 9.2 5 7.2 3.7 8.5 7 11.8l5.4-5.4L11 5Z`,
  circle: badge + circle(8, 8, 4.2) + circle(8, 8, 2.3),
  diamond: `${badge}M8 3.5 12.5 8 8 12.5 3.5 8Z`,
  ellipsis: badge + [4.3, 8, 11.7].map((x) => circle(x, 8, 1.3)).join(''),
  alert: `${badge}M7 3.3h2v6H7Zm0 7.4h2v2H7Z`,
  bar: 'M1 5.6h14v4.8H1Z',
  plus: 'M6.4 2.4h3.2v4h4v3.2h-4v4H6.4v-4h-4V6.4h4Z',
} as const;

export type GlyphName = keyof typeof GLYPHS;

/** The signs of a state, by the name of their body. They are stroked in the corner that a stopped glyph leaves free. */
export const SIGN_GLYPHS: { readonly [body: string]: string } = {
  cross: 'M10 9.5l5 5m0-5-5 5',
  snowflake: 'M12.5 8.8v6.4M9.7 10.4l5.6 3.2m0-3.2-5.6 3.2',
  'no-entry': `${circle(12.5, 12, 3)}m2 0h2`,
};

/** The glyph of each packet's body. */
export const PACKET_GLYPHS: { readonly [shape in PacketShape]: GlyphName } = {
  cube: 'envelope',
  octahedron: 'ballot',
  ball: 'ball',
  torus: 'ring',
  card: 'record',
  key: 'key',
  plus: 'plus',
  bar: 'bar',
};
