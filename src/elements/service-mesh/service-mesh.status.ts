/** The faults that lead the mesh's status sentence. */
import type { ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { Moment, Sentence } from '../../story/concept.ts';
import { choosePicture } from '../../story/picture/choose-picture.ts';
import { commonFaults, idsOf, namesOf } from '../../story/text/faults-in-force.ts';
import { withNodeNames } from '../../story/text/names.ts';
import { statusSentence } from '../../story/text/status.ts';
import { nameBeside } from './drawing/hosts.ts';
import { firstPicture } from './service-mesh.first-picture.ts';
import { effect } from './service-mesh.free-play.ts';
import type { MeshMoment } from './service-mesh.types.ts';
import type { Health } from '../../story/text/faults-in-force.ts';

function faults(moment: MeshMoment) {
  const { state, nowUs, text, name } = moment;
  const hosts = [...state.hosts.values()];
  // A sidecar has the id of its host, and shares its fate.
  const proxies = state.config.mode === 'ambient' ? state.proxies.values() : [];
  const nodes = [...hosts, ...proxies, { id: 'p1', up: state.plane.up }];
  const healths = nodes.map((node) => ({
    id: node.id,
    up: node.up,
    frozen: state.frozen.has(node.id),
    slow: state.hosts.get(node.id)?.slow,
  }));

  const failing = {
    action: 'fail',
    ids: idsOf(hosts.filter((host) => host.up && host.failing)),
    say: (ids: readonly string[]) => text('service-mesh.now.failing', namesOf(moment, ids)),
  };
  const hasExpired = ({ id, up, frozen }: Health): boolean =>
    up && !frozen && (state.identities.get(id)?.certificate?.notAfterUs ?? Infinity) <= nowUs;
  const expired = {
    action: 'expire-cert',
    ids: state.plane.policy.mtls === 'off' ? [] : idsOf(healths.filter(hasExpired)),
    say: (ids: readonly string[]) =>
      ids[1]
        ? text('service-mesh.now.expired', namesOf(moment, ids))
        : text('service-mesh.expired-sentence', { name: name(ids[0]!) }),
  };
  return [...commonFaults(moment, healths), failing, expired];
}

const status = statusSentence({ faults, effect });

/** It calls the hosts what the picture calls them. */
export function sentence(moment: MeshMoment): Sentence {
  const shown = () => choosePicture(firstPicture, moment as Moment<ServiceMeshState>).moment;
  return status({ ...moment, name: withNodeNames(moment.name, (id) => nameBeside(shown(), id)) });
}
