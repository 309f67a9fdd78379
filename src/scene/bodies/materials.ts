/** The colours of parts that do not take their mark's role. They are details inside a body's outline, in every theme. */
import { shade } from '../palette.ts';
import type { Material } from './parts.ts';

export const materialColours: { readonly [material in Exclude<Material, 'tone'>]: string } = {
  paper: '#FFFAF0',
  dark: '#1D2350',
  grey: '#959CB4',
  lamp: '#B9FFD9',
  gold: '#F8B62E',
  red: '#F5455C',
  green: '#25BA7E',
  ice: '#BFE9FF',
  window: '#FFE9B0',
  mug: '#FF8442',
  skin: '#F8C9A4',
  tan: '#C58758',
  brown: '#4A2018',
};

/** A crashed or lost body has no colour, and its lamps are out. */
export const drained = (material: Material): Material =>
  ['dark', 'lamp', 'window', 'brown'].includes(material) ? 'dark' : material === 'paper' ? material : 'tone';

/** The colour of a part's outline, or null if it has the role's. White parts need that one for contrast. */
export const outlineOf = (material: Material): string | null =>
  material === 'tone' || material === 'paper' ? null : shade(materialColours[material], 0.55);
