/** An ejected host is cut out of the circuit: the switch on the line to it stands open. */
import { ejectionOf, waysOf } from '../../../models/service-mesh/views.ts';
import type { Way } from '../../../models/service-mesh/views.ts';
import { along } from '../../../scene/kits/polyline.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { drawPanels } from '../drawing/panels.ts';
import { drawHosts } from '../drawing/hosts.ts';
import { portOf, resultsAt } from '../drawing/layout.ts';
import type { Layout } from '../drawing/layout.ts';
import { drawLink } from '../drawing/links.ts';
import { resultsLayout } from '../drawing/results-layout.ts';
import type { MeshMoment, MeshPicture } from '../service-mesh.types.ts';
import { shareTag } from '../drawing/share-tag.ts';
import { twoServices } from './limits.ts';
import { retries } from './retries.ts';

function drawOpenSwitch({ text }: MeshMoment, layout: Layout, { from, to }: Way, picture: PictureBuilder): void {
  const id = `${from}-${to}`;
  const at = (share: number) => along([portOf(layout, from), portOf(layout, to)], share);
  const hinge = at(0.36);
  const contact = at(0.64);
  const tip = { ...at(0.54), y: 0.9 };
  const wire = { form: 'line', tone: 'leader' } as const;
  picture.paint({ ...wire, id: `${id}/before`, points: [at(0.12), hinge] });
  picture.paint({ ...wire, id: `${id}/after`, points: [contact, at(0.88)] });
  picture.paint({ ...wire, id: `${id}/lever`, tone: 'fail', points: [hinge, tip] });
  const look = { role: 'fail', priority: 'fact', side: 'left', ground: 'plain', strong: true } as const;
  picture.label({
    id: `${id}/lever`,
    at: { ...tip, x: tip.x - 0.15 },
    text: text('service-mesh.breaker-open'),
    ...look,
  });
  for (const [name, place] of Object.entries({ hinge, contact }))
    picture.prop({ id: `${id}/${name}`, body: 'ball', ...place, y: -0.1, size: 0.3, role: 'sidecar', shadow: false });
}

/** The crosses beside a host are only those of the latest calls, so the proxy's own count stands under them. */
function drawErrorCount(
  { state, text }: MeshMoment,
  { places }: Layout,
  { from, to }: Way,
  picture: PictureBuilder,
): void {
  const { clusters, policy } = state.proxies.get(from)!;
  const [count] = [...clusters.values()].flatMap(({ views }) => views.get(to)?.errors ?? []);
  if (!count || policy?.breaker !== 'envoy' || ejectionOf(state, to)) return;

  picture.label({
    id: `${to}/errors`,
    at: { ...resultsAt(places.get(to)!, 2, 0), y: 0 },
    text: text('service-mesh.errors-counted', { count }),
    role: 'fail',
    priority: 'note',
    side: 'below',
    ground: 'rim',
    strong: true,
  });
}

export const breaker: MeshPicture = {
  ...retries,
  // More hosts would leave no room for their error counts.
  limit: { ...twoServices, otherwise: 'retries' },
  draw(moment, picture) {
    const layout = resultsLayout(moment, { resultRows: 1 });
    drawPanels(moment, layout, picture);
    for (const way of waysOf(moment.state))
      if (!ejectionOf(moment.state, way.to)) drawLink(moment, layout, way, picture);
      else if (shows(moment, 'calls')) drawOpenSwitch(moment, layout, way, picture);
    drawHosts(moment, layout, picture, shareTag);
    if (shows(moment, 'results')) for (const way of waysOf(moment.state)) drawErrorCount(moment, layout, way, picture);
    return layout;
  },
};
