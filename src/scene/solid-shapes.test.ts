import { assert } from '../../test/assert.ts';
import { fitCamera } from './camera.ts';
import { primitives } from './testing/primitives.ts';
import { solidMarks } from './flat/solids.ts';
import { defaults } from './palette.ts';
import { PictureBuilder } from './picture.ts';
import { namedForm, shaped, solidForm } from './solid-shapes.ts';

const frame = { width: 960, height: 560, inset: { top: 0, right: 0, bottom: 0, left: 0 } };
const solids = (['round', 'block'] as const).flatMap((shape) =>
  [0.1, 1, 9].map((width) => ({ id: 's', shape, x: 1, z: 2, width, depth: 0.6, height: 0.4, role: 'span' }) as const),
);

describe('plain solids', () => {
  it('have a form that is found by its name, with a bevel that is inset point for point', () => {
    for (const form of solids.map(solidForm)) {
      assert.equal(namedForm(form.name), form);
      assert.equal(form.inner.length, form.outline.length);
      for (const [i, { x, z }] of form.outline.entries())
        assert.ok(Math.hypot(form.inner[i]!.x, form.inner[i]!.z) < Math.hypot(x, z), form.name);
    }
  });

  it('reach the front and right edges of their 3D geometry in 2D, to within 1 px', () => {
    for (const solid of solids) {
      const builder = new PictureBuilder();
      builder.solid(solid);
      const picture = builder.picture();
      const { project } = fitCamera(picture.plate, frame);
      const paths = primitives({ picture, frame, colours: defaults('dark'), scheme: 'dark' }, [solidMarks]);
      const seen = [...paths.find(({ key }) => key === 'solid/s/wall')!.d.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)];
      const { outline, ratio } = solidForm(solid);
      const foot = shaped(outline, solid, ratio).map(({ x, z }) => project({ x: x + solid.x, y: 0, z: z + solid.z }));
      for (const [at, axis] of (['x', 'y'] as const).entries())
        assert.closeTo(
          Math.max(...seen.map((match) => Number(match[at + 1]))),
          Math.max(...foot.map((each) => each[axis])),
          1,
        );
    }
  });
});
