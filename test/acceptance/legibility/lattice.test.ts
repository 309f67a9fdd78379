/** The floor's lattice stays behind text and lines, in every set of colours that the project ships. */
import { readFileSync } from 'node:fs';
import { fitCamera } from '../../../src/scene/camera.ts';
import type { Lattice, Pool } from '../../../src/scene/ground/face.ts';
import { floorOf } from '../../../src/scene/ground/floor.ts';
import { colour, contrast, defaults, mix, type Colours, type Scheme } from '../../../src/scene/palette.ts';
import { PictureBuilder } from '../../../src/scene/picture.ts';
import { ROLES } from '../../../src/scene/roles.ts';
import { LINK } from '../../../src/scene/shapes.ts';
import { assert } from '../../assert.ts';
import { stageAt } from './moments.ts';

const css = readFileSync(new URL('../../../demo/guide.css', import.meta.url), 'utf8');
const chapter = /^\.guide \.chapter \{\n {2}--ds-[^}]*/m.exec(css)![0];
const sand = Object.fromEntries([...chapter.matchAll(/--ds-([\w-]+):.*(#\w{6})/g)].map((found) => found.slice(1)));

const looks: [name: string, Scheme, Colours][] = [
  ['light', 'light', defaults('light')],
  ['dark', 'dark', defaults('dark')],
  ['guide', 'light', { ...defaults('light'), ...sand }],
  ...(['light', 'dark'] as const).map((scheme): [string, Scheme, Colours] => [
    `${scheme} high-contrast`,
    scheme,
    { ...defaults(scheme), 'plate-edge': colour(defaults(scheme), 'text') },
  ]),
];

describe('the lattice at its strongest', () => {
  for (const [name, scheme, colours] of looks) {
    const { plate } = new PictureBuilder().picture();
    const [pool, lattice] = floorOf(plate, fitCamera(plate, stageAt(1200)), colours, scheme, 1) as [Pool, Lattice];
    const floors = ['page', 'surface', 'surface-lit']
      .map((token) => colour(colours, token))
      .flatMap((sky) => [sky, mix(sky, pool.colour, pool.opacity)]);
    const lineOn = (floor: string): string => mix(floor, lattice.colour, lattice.opacity);

    it(`leaves text a contrast of 4.5 in the ${name} colours`, () => {
      for (const token of ['text', 'muted', ...Object.values(ROLES).map(({ text }) => text)])
        for (const floor of floors) {
          const found = contrast(colour(colours, token), lineOn(floor));
          assert.ok(found >= 4.5, `${token} on ${floor}: ${found.toFixed(2)}`);
        }
    });

    it(`is much paler than an idle link in the ${name} colours`, () => {
      for (const floor of floors) {
        const link = mix(floor, colour(colours, 'link'), LINK.idle);
        assert.ok(contrast(link, floor) > 1.6 * contrast(lineOn(floor), floor), floor);
      }
    });
  }
});
