import { assert } from '../../../../test/assert.ts';
import { until } from '../../../../test/until.ts';
import { defaults } from '../../../scene/palette.ts';
import { PictureBuilder } from '../../../scene/picture.ts';
import type { Shot } from '../../../scene/view.ts';
import { PainterSwitch } from './painter-switch.ts';
import type { Painter, PainterClient } from '../../../scene/painter.ts';

const shot: Shot = {
  picture: new PictureBuilder().picture(),
  frame: { width: 400, height: 250, inset: { top: 0, right: 0, bottom: 0, left: 0 } },
  colours: defaults('dark'),
  scheme: 'dark',
};

/** Writes its view name into its surface when it paints. */
class FakePainter implements Painter {
  readonly surface = document.createElement('div');
  readonly view: Painter['view'];
  able = true;
  disposed = false;

  constructor(view: Painter['view']) {
    this.view = view;
  }

  paint(): boolean {
    if (this.able) this.surface.textContent = this.view;
    return this.able;
  }

  dispose(): void {
    this.disposed = true;
  }
}

/** Creates a switch whose 3D painter arrives when the test calls `come()`. */
function setUp(fades = false) {
  const container = document.createElement('div');
  const live = new FakePainter('3d');
  const reasons: string[] = [];
  const client: PainterClient[] = [];
  const made: PainterSwitch = new PainterSwitch(
    () => new FakePainter('2d'),
    (change) => {
      if (change === 'flat') reasons.push(String(made.reason));
    },
  );
  return {
    painters: made,
    live,
    reasons,
    paint: (printing = false) => made.paint(container, shot, { printing, fades }).view,
    /** Everything that is on the stage, painted or not. */
    seen: () => [...container.children].map((surface) => surface.textContent),
    come: async () => {
      made.ask(
        () =>
          Promise.resolve({
            isTooSlow: true,
            forgiveSlowness: () => undefined,
            createPainter(_document, asking) {
              client.push(asking);
              return live;
            },
          }),
        document,
      );
      await until(() => client.length > 0, 'a painter');
      await new Promise((resolve) => setTimeout(resolve));
    },
    lose: () => client[0]!.lost('slow'),
  };
}

describe('PainterSwitch', () => {
  it('ends the cross-fade as soon as the camera moves', async () => {
    const { painters: made, come, seen } = setUp(true);
    const container = document.createElement('div');
    const paintAt = (distance: number) =>
      made.paint(
        container,
        {
          ...shot,
          pose: { target: { x: 0, z: 0 }, elevation: 40, azimuth: 0, distance, centre: { x: 9, y: 9 } },
        },
        { printing: false, fades: true },
      );
    const surfaces = () => [...container.children].map((surface) => surface.textContent);
    paintAt(20);
    await come();
    paintAt(20);
    assert.deepEqual(surfaces(), ['2d', '3d'], 'one fades in over the other');
    paintAt(20);
    assert.deepEqual(surfaces(), ['2d', '3d']);
    paintAt(19);
    assert.deepEqual(surfaces(), ['3d']);
    assert.deepEqual(seen(), []);
  });

  it('keeps the 2D picture until the 3D one is painted', async () => {
    const { paint, seen, come } = setUp();
    assert.equal(paint(), '2d');
    await come();
    assert.deepEqual(seen(), ['2d'], 'a painter has come, and painted nothing yet');
    assert.equal(paint(), '3d');
    assert.deepEqual(seen(), ['3d']);
  });

  it('keeps the 3D picture until the 2D one is painted, on temporary and permanent loss', async () => {
    const { painters: made, live, paint, seen, come, lose, reasons } = setUp();
    await come();
    paint();
    live.able = false;
    assert.deepEqual(seen(), ['3d'], 'the context is lost, and nobody has painted since');
    assert.equal(paint(), '2d');
    assert.deepEqual(seen(), ['2d']);
    live.able = true;
    assert.equal(paint(), '3d', 'it is back');
    assert.deepEqual(seen(), ['3d']);
    assert.equal(made.reason, null);

    lose();
    assert.deepEqual(reasons, ['slow']);
    assert.deepEqual(seen(), ['3d']);
    assert.equal(live.disposed, false);
    assert.equal(paint(), '2d');
    assert.deepEqual(seen(), ['2d']);
    assert.equal(live.disposed, true);
  });

  it('keeps the 3D picture until the 2D one is painted, when the author switches to 2D', async () => {
    const { painters: made, live, paint, seen, come } = setUp();
    await come();
    paint();
    made.dropLive();
    assert.deepEqual(seen(), ['3d']);
    assert.equal(paint(), '2d');
    assert.deepEqual(seen(), ['2d']);
    assert.equal(live.disposed, true);
  });

  it('switches to 2D for printing, and back', async () => {
    const { live, paint, seen, come } = setUp();
    await come();
    paint();
    assert.equal(paint(true), '2d');
    assert.deepEqual(seen(), ['2d']);
    assert.equal(paint(), '3d');
    assert.deepEqual(seen(), ['3d']);
    assert.equal(live.disposed, false);
  });
});
