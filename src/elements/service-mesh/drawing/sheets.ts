/** A configuration as a sheet of rules, which is new or old. */
import type { ServiceMeshState } from '../../../models/service-mesh/state.ts';
import { defineBody } from '../../../scene/bodies/body.ts';
import { at, layers, leaning, rect, times } from '../../../scene/bodies/parts.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import type { Layout } from './layout.ts';

export const sheet = defineBody('rule-sheet', () =>
  leaning(
    at(0, 0.36, 0, [
      rect('tone', 0.58, 0.72, 0.05),
      at(
        0,
        0,
        0.025,
        layers(
          rect('paper', 0.46, 0.6),
          times(3, (i) => at(0, 0.16 * (i - 1), 0, rect('dark', 0.3, 0.05))),
        ),
      ),
    ]),
  ),
);

/** The age of a proxy's rules, or null if it has none. Until the first change, no rules are newer than others. */
function ageOf({ plane, proxies }: ServiceMeshState, id: string): keyof typeof roles | null {
  const { up, version } = proxies.get(id)!;
  if (!up || version === null) return null;
  return version < plane.version ? 'rules-old' : version > 1 ? 'rules-new' : 'rules';
}

const roles = { rules: 'muted', 'rules-new': 'ok', 'rules-old': 'fail' } as const;

/** A sheet on each proxy that has a configuration, under a tag that gives its age. */
export function drawSheets(moment: MeshMoment, { ends }: Layout, picture: PictureBuilder): void {
  if (!shows(moment, 'control-plane')) return;
  for (const node of moment.state.proxies.keys()) {
    const age = ageOf(moment.state, node);
    if (!age) continue;
    const { x, z } = ends.get(node)!;
    const own = { id: `${node}/rules`, node, role: roles[age] };
    picture.prop({ ...own, body: sheet, x, y: 0.85, z, size: 1.1, shadow: false });
    const look = { priority: 'fact', side: 'centre', ground: 'disc', sure: true } as const;
    picture.label({ ...own, at: { x, y: 2.2, z }, text: moment.text(`service-mesh.${age}`), ...look });
  }
}
