import { assert } from '../../../test/assert.ts';
import { defaults } from '../palette.ts';
import { PictureBuilder } from '../picture.ts';
import type { Picture } from '../picture.ts';
import { clusterPicture, ringPicture } from '../testing/fixtures.ts';
import type { Shot } from '../view.ts';
import { allMarks } from '../testing/all-marks.ts';
import { FlatPainter } from './painter.ts';
import { primitives } from '../testing/primitives.ts';

function shot(picture: Picture): Shot {
  return {
    picture,
    frame: { width: 960, height: 560, inset: { top: 0, right: 0, bottom: 0, left: 0 } },
    colours: defaults('dark'),
    scheme: 'dark',
  };
}

function moved(picture: Picture, by: number): Picture {
  return { ...picture, packets: picture.packets.map((packet) => ({ ...packet, share: packet.share + by })) };
}

/** A copy of a symbol has no path of its own. */
function paths(painter: FlatPainter): string[] {
  return [...painter.surface.querySelectorAll(':scope > g :is(path, use)')].map((path) => path.getAttribute('d') ?? '');
}

describe('flat painter', () => {
  it('adds every path to the DOM in paint order', () => {
    const painter = new FlatPainter(document, allMarks);
    painter.paint(shot(clusterPicture()));
    assert.deepEqual(
      paths(painter),
      primitives(shot(clusterPicture()), allMarks).map((primitive) => primitive.d),
    );
    painter.dispose();
  });

  it('draws both of two marks with one id, and keeps the definitions that others still use', () => {
    const painter = new FlatPainter(document, allMarks);
    const cluster = clusterPicture();
    const [first, ...others] = cluster.nodes;
    const twins = { ...cluster, nodes: [first!, { ...first!, x: first!.x + 1 }, ...others] };
    for (const picture of [twins, { ...cluster, nodes: others }, twins, cluster]) {
      painter.paint(shot(picture));
      assert.equal(paths(painter).length, primitives(shot(picture), allMarks).length);
      for (const use of painter.surface.querySelectorAll('use'))
        assert.ok(painter.surface.querySelector(`[id="${use.getAttribute('href')!.slice(1)}"]`));
    }
    painter.dispose();
    assert.equal(painter.surface.querySelector('defs')!.childElementCount, 0);
  });

  it('renders the same after earlier shots as a fresh painter does', () => {
    const painter = new FlatPainter(document, allMarks);
    const cluster = clusterPicture();
    painter.paint(shot(cluster));
    painter.paint(shot(ringPicture()));
    painter.paint(shot({ ...cluster, nodes: cluster.nodes.slice(2), walls: [] }));
    painter.paint(shot(moved(cluster, 0.05)));
    const fresh = new FlatPainter(document, allMarks);
    fresh.paint(shot(moved(cluster, 0.05)));
    const inner = (of: FlatPainter): string => of.surface.querySelector(':scope > g')!.outerHTML;
    assert.equal(inner(painter), inner(fresh));
    const ids = (of: FlatPainter): string[] =>
      [...of.surface.querySelectorAll('defs > *')].map((element) => element.id).sort();
    assert.deepEqual(ids(painter), ids(fresh), 'no gradient is left behind or missing');
    painter.dispose();
    fresh.dispose();
  });

  it('touches no element when nothing changed, and fewer than 45 when packets move', async () => {
    const painter = new FlatPainter(document, allMarks);
    const cluster = clusterPicture();
    painter.paint(shot(cluster));
    const observer = new MutationObserver(() => undefined);
    observer.observe(painter.surface, { attributes: true, childList: true, subtree: true });
    painter.paint(shot({ ...cluster }));
    assert.equal(observer.takeRecords().length, 0);
    painter.paint(shot(moved(cluster, 0.01)));
    const touched = new Set(observer.takeRecords().map((record) => record.target));
    assert.ok(touched.size > 0 && touched.size < 45, `${touched.size} elements were touched`);
    observer.disconnect();
    painter.dispose();
  });

  it('moves a body with one attribute while the picture moves, and draws it exactly once that stops', () => {
    const painter = new FlatPainter(document, allMarks);
    const tileAt = (x: number, presence = 1): Shot => {
      const builder = new PictureBuilder();
      const tween = { from: 'warn', mix: presence, presence };
      builder.solid({ id: 'a', shape: 'block', x, z: 0, width: 0.4, height: 0.2, role: 'idle', shadow: false, tween });
      return shot(builder.picture());
    };
    painter.paint({ ...tileAt(0), isMoving: true });
    const observer = new MutationObserver(() => undefined);
    observer.observe(painter.surface, { attributes: true, childList: true, subtree: true });
    painter.paint({ ...tileAt(0.1), isMoving: true });
    assert.deepEqual(
      observer.takeRecords().map(({ attributeName }) => attributeName),
      ['transform'],
    );
    for (const presence of [0.3, 0.55]) painter.paint({ ...tileAt(0.2, presence), isMoving: true });
    const fresh = new FlatPainter(document, allMarks);
    for (const each of [painter, fresh]) each.paint(tileAt(0.2, 0.55));
    assert.ok(painter.surface.querySelector(':scope > g')!.isEqualNode(fresh.surface.querySelector(':scope > g')));
    assert.equal(
      painter.surface.querySelector('defs')!.children.length,
      fresh.surface.querySelector('defs')!.children.length,
    );
  });

  it('creates its elements over several calls when it warms up, and then has nothing left to do', () => {
    const painter = new FlatPainter(document, allMarks);
    let calls = 1;
    while (!painter.warmUp(shot(ringPicture()), () => false)) calls += 1;
    assert.ok(calls > 3);
    const before = [...painter.surface.querySelectorAll('path')];
    painter.paint(shot(ringPicture()));
    const after = [...painter.surface.querySelectorAll('path')];
    assert.ok(after.length === before.length && after.every((path, at) => path === before[at]));
  });

  it('uses no style attribute, which a strict CSP would block', () => {
    const painter = new FlatPainter(document, allMarks);
    painter.paint(shot(ringPicture()));
    assert.equal(painter.surface.querySelectorAll('[style]').length, 0);
    painter.dispose();
  });
});
