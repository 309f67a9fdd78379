/** Builds SVG elements for a picture: paths, text and overlay labels. */
import { cameraOf } from '../camera.ts';
import { pathTag, type Tag } from './markup.ts';
import type { Primitive } from './pen.ts';
import { rimOf, textPrimitives } from './type.ts';
import { layoutLabels } from '../layout/labels.ts';
import type { Shot } from '../view.ts';

const SVG = 'http://www.w3.org/2000/svg';

export function node(
  name: string,
  attributes: readonly (readonly [string, string | number])[],
  text?: string,
): SVGElement {
  const made = document.createElementNS(SVG, name);
  for (const [key, value] of attributes) made.setAttribute(key, String(value));
  if (text !== undefined) made.textContent = text;
  return made;
}

export const svgText = (
  x: number,
  y: number,
  fill: string,
  size: number,
  weight: number,
  text: string,
  anchor = 'middle',
): SVGElement =>
  node(
    'text',
    [
      ['x', x],
      ['y', y],
      ['fill', fill],
      ['font-size', size],
      ['font-weight', weight],
      ['text-anchor', anchor],
    ],
    text,
  );

export function element({ name, attributes, children = [] }: Tag): SVGElement {
  const made = node(name, attributes);
  made.append(...children.map(element));
  return made;
}

export const path = (primitive: Primitive): SVGElement => element(pathTag(primitive));

/** The names and labels over the picture, as paths and text. */
export function textOver(shot: Shot, badgesOnly: boolean): SVGElement {
  const group = node('g', []);
  for (const item of layoutLabels(shot.picture, cameraOf(shot), { badgesOnly }).texts) {
    const text = textPrimitives(item, shot.colours, shot.scheme);
    group.append(...text.paths.map(path));
    for (const word of text.words) {
      const written = svgText(word.x, word.y, word.fill, word.size, word.weight, word.text, word.anchor);
      for (const [name, value] of rimOf(word)) written.setAttribute(name, value);
      group.append(written);
    }
  }
  return group;
}
