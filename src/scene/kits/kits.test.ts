import { assert } from '../../../test/assert.ts';
import { fitCamera } from '../camera.ts';
import { allMarks } from '../testing/all-marks.ts';
import { primitives } from '../flat/shapes-2d.ts';
import { svgText } from '../flat/svg-text.ts';
import { layoutLabels } from '../layout/labels.ts';
import { nodeHeight, nodeSolids } from '../node-body.ts';
import { defaults, TOKENS } from '../palette.ts';
import type { Floor, Picture, SolidMark } from '../picture.ts';
import { onPlate } from '../shapes.ts';
import { shaped, solidDepth, solidForm, solidTop } from '../solid-shapes.ts';
import { kitPictures } from '../testing/kit-pictures.ts';
import type { Shot } from '../view.ts';

const FRAME = { width: 960, height: 560, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
const shot = (picture: Picture, scheme: 'dark' | 'light' = 'dark'): Shot => ({
  picture,
  frame: FRAME,
  colours: defaults(scheme),
  scheme,
});
const each = (check: (picture: Picture, name: string) => void): void => {
  for (const [name, make] of Object.entries(kitPictures)) check(make(), name);
};

describe('kits', () => {
  it('give every mark an id that is unique within its kind', () => {
    each((picture, name) => {
      for (const marks of [
        picture.nodes,
        picture.links,
        picture.solids,
        picture.paints,
        picture.labels,
        picture.packets,
      ]) {
        const ids = marks.map(({ id }) => id);
        assert.deepEqual(
          ids.filter((id, i) => ids.indexOf(id) !== i),
          [],
          name,
        );
      }
    });
  });

  it('keep their solids and rings on the plate', () => {
    each((picture, name) => {
      for (const solid of picture.solids) {
        const half = { x: solid.width / 2, z: solidDepth(solid) / 2 };
        for (const sx of [-1, 1])
          assert.ok(onPlate(picture.plate, { x: solid.x + sx * half.x, z: solid.z + half.z }), `${name}: ${solid.id}`);
      }
      for (const paint of picture.paints) {
        if (paint.form !== 'ring') continue;
        assert.ok(onPlate(picture.plate, paint.at, paint.radius), `${name}: ${paint.id}`);
      }
    });
  });

  it('use only tones from the palette', () => {
    each((picture, name) => {
      for (const { tone, id } of picture.paints) assert.ok(TOKENS.includes(tone), `${name}: ${id} is in ${tone}`);
      for (const { tone, edge, id } of picture.solids)
        for (const token of [tone, edge])
          assert.ok(token === undefined || TOKENS.includes(token), `${name}: ${id} is in ${token}`);
    });
  });

  it('are drawn in 2D with unique keys, finite numbers and known colours', () => {
    each((picture, name) => {
      const keys = primitives(shot(picture), allMarks).map(({ key }) => key);
      assert.deepEqual(
        keys.filter((key, i) => keys.indexOf(key) !== i),
        [],
        name,
      );
      for (const solid of picture.solids)
        assert.ok(
          keys.some((key) => key === `solid/${solid.id}` || key.startsWith(`solid/${solid.id}/`)),
          `${name}: ${solid.id}`,
        );
      for (const scheme of ['dark', 'light'] as const)
        assert.ok(!/NaN|Infinity|undefined|#FF00FF/i.test(svgText(shot(picture, scheme), allMarks)), name);
    });
  });

  it('have 2D outlines that reach the front and right edges of the 3D bodies, to within 1 px', () => {
    each((picture, name) => {
      const camera = fitCamera(picture.plate, FRAME);
      const paths = new Map(primitives(shot(picture), allMarks).map(({ key, d }) => [key, d]));
      const bodies: [string, SolidMark][] = picture.solids.map((solid) => [`solid/${solid.id}/wall`, solid]);
      for (const node of picture.nodes)
        for (const [i, solid] of nodeSolids(node).entries())
          bodies.push([`node/${node.id}${i ? `/${i}` : ''}/wall`, solid]);
      for (const [key, solid] of bodies) {
        if (solid.finish === 'outline' || solid.shape === 'orb' || solid.shape === 'body') continue;
        // The geometry that the 3D view instances: the form, scaled by width and depth, at the solid's position.
        const form = solidForm(solid.shape, solid.width, solidDepth(solid));
        const foot = shaped(form.outline, solid, form.ratio).map((p: Floor) =>
          camera.project({ x: p.x + solid.x, y: solid.y ?? 0, z: p.z + solid.z }),
        );
        const seen = [...paths.get(key)!.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map((match) => ({
          x: Number(match[1]),
          y: Number(match[2]),
        }));
        assert.closeTo(
          Math.max(...seen.map(({ y }) => y)),
          Math.max(...foot.map(({ y }) => y)),
          1,
          `${name}: front of ${key}`,
        );
        assert.ok(
          Math.max(...seen.map(({ x }) => x)) >= Math.max(...foot.map(({ x }) => x)) - 1,
          `${name}: right of ${key}`,
        );
      }
    });
  });

  it('use no text smaller than 12 px', () => {
    each((picture) => {
      for (const width of [960, 640, 360]) {
        const frame = { ...FRAME, width, height: Math.round(width * 0.6) };
        for (const text of layoutLabels(picture, fitCamera(picture.plate, frame)).texts)
          assert.ok(text.size >= 12, text.key);
      }
    });
  });

  it("make a stack taller as it holds more, and report its top as the node's height", () => {
    const stack = { id: 'r1', x: 0, z: 0, role: 'database', inlay: 'R1', caption: '', spoken: '' } as const;
    const tops = [0, 2, 6, 40].map((holds) => {
      const node = { ...stack, holds };
      const top = solidTop(nodeSolids(node).at(-1)!);
      assert.closeTo(top, nodeHeight(node), 1e-9);
      return top;
    });
    for (const [at, top] of tops.slice(1).entries()) assert.ok(top > tops[at]! + 0.02, `${tops}`);
    assert.ok(tops[0]! > 0.7 && tops.at(-1)! < 1.25, `${tops}`);
  });
});
