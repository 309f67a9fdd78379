import { splitService } from '../../../models/service-mesh/state.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { includes } from '../../../story/picture/layers.ts';
import { keyName } from '../../../story/text/node-names.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { RESULTS, resultsAt } from './layout.ts';
import type { Layout } from './layout.ts';

/** Draws the plate and the panels, and keeps the room of the results that a run will bring. */
export function drawPanels(moment: MeshMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  picture.plate(layout.plate);
  for (const [id, members] of layout.groups) {
    const service = state.services.get(id);
    const name = service ? keyName(moment.name, service.name) : text('service-mesh.machine', { number: id.slice(1) });
    // The first host may wear a stopwatch or a sign, which must stay under the panel's name.
    const holds = service ? 1.7 * layout.places.get(members[0]!)!.scale : 0;
    picture.panel({ id: `group/${id}`, name, members, around: layout.extents.get(id)!, holds });
  }

  if (layout.outcomes) picture.room({ id: 'outcomes/room', ...layout.outcomes, width: 2, depth: 2.4 });
  if (layout.retries !== 'results' || !includes(moment, 'results')) return;
  const { perRow, pitch } = RESULTS;
  for (const id of layout.groups.get(splitService(state).id)!) {
    const middle = resultsAt(layout.places.get(id)!, (perRow - 1) / 2, 0);
    picture.room({ id: `${id}/room`, node: id, ...middle, width: perRow * pitch, depth: 0.5 });
  }
}
