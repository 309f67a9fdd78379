/** The labels and formats of the readouts that the mesh shows. */
import { canaryOf } from '../../models/service-mesh/readouts.ts';
import type { Fact } from '../../story/concept.ts';
import { asDelay, storyFacts, withDamage } from '../../story/story-facts.ts';
import { keyName } from '../../story/text/node-names.ts';
import { presentReadouts } from './present-readouts.ts';
import type { Key, MeshMoment } from './service-mesh.types.ts';
import { decimal, percentOf } from './service-mesh.words.ts';
import { plottedScenarios } from './stories/plots.ts';

type Readouts = ReturnType<typeof presentReadouts>;

const success = (moment: MeshMoment, { insideSuccessShare: share }: Readouts): Fact => ({
  label: moment.text('service-mesh.success'),
  value: percentOf(share, moment, 1),
  role: share !== null && share < 0.99 ? 'fail' : 'ok',
});

const attempts = ({ text }: MeshMoment, { attemptsPerRequest }: Readouts): Fact => ({
  label: text('service-mesh.attempts'),
  value: decimal(attemptsPerRequest, text),
});

const ejected = ({ text }: MeshMoment, { ejectedCount, hosts }: Readouts): Fact => ({
  label: text('service-mesh.ejected'),
  value: String(ejectedCount),
  note: text('service-mesh.of-hosts', { hosts }),
  ...(ejectedCount > 0 && { role: 'warn' }),
});

const latency = ({ text }: MeshMoment, { latencyP99: ms }: Readouts): Fact => ({
  label: text('service-mesh.latency'),
  value: ms === null ? '–' : text('service-mesh.ms', { ms: Math.round(ms) }),
});

const labelOf = (key: Key<'fact.'>, { state, text, name }: MeshMoment): string =>
  text(`service-mesh.fact.${key}`, { version: keyName(name, canaryOf(state.plane.policy)) });

const count =
  (key: Key<'fact.'>, readout: 'openCircuits' | 'handshakes' | 'outsidersRefused' | 'calls') =>
  (moment: MeshMoment): Fact => ({ label: labelOf(key, moment), value: String(presentReadouts(moment)[readout]) });

const share =
  (key: Key<'fact.'>, readout: 'failedCallShare' | 'slowCallShare' | 'canaryShare') =>
  (moment: MeshMoment): Fact => ({
    label: labelOf(key, moment),
    value: percentOf(presentReadouts(moment)[readout], moment),
  });

export const readoutFacts = {
  insideSuccessShare: (moment: MeshMoment) => success(moment, presentReadouts(moment)),
  attemptsPerRequest: (moment: MeshMoment) => attempts(moment, presentReadouts(moment)),
  ejectedCount: (moment: MeshMoment) => ejected(moment, presentReadouts(moment)),
  openCircuits: count('circuits', 'openCircuits'),
  handshakes: count('handshakes', 'handshakes'),
  outsidersRefused: count('rejected', 'outsidersRefused'),
  calls: count('calls', 'calls'),
  failedCallShare: share('failed', 'failedCallShare'),
  slowCallShare: share('slow', 'slowCallShare'),
  canaryShare: share('share', 'canaryShare'),
};

export function usualFacts(moment: MeshMoment): readonly Fact[] {
  const present = presentReadouts(moment);
  return [success, attempts, ejected].map((factOf) => factOf(moment, present));
}

/** Adds the failures and the latency to these readouts, once the reader has changed the mesh. */
export const withMeshDamage = (moment: MeshMoment, told: readonly Fact[]): readonly Fact[] =>
  withDamage(moment, told, () => {
    const present = presentReadouts(moment);
    return [success(moment, present), asDelay(moment, latency(moment, present))];
  });

export const facts = (moment: MeshMoment): readonly Fact[] =>
  withMeshDamage(moment, storyFacts(plottedScenarios, moment, readoutFacts) ?? usualFacts(moment));
