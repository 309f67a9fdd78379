/** The requests, picture and sentence that show a reader what their action has done to the mesh. */
import type { Action } from '../../models/kernel/model.ts';
import { splitService } from '../../models/service-mesh/state.ts';
import type { ServiceMeshState } from '../../models/service-mesh/state.ts';
import type { Moment } from '../../story/concept.ts';
import { choosePicture } from '../../story/picture/choose-picture.ts';
import { includesNode } from '../../story/picture/layers.ts';
import { fullerPicture } from '../../story/picture/fuller-picture.ts';
import { hasTried, topicOf } from '../../story/reader-actions.ts';
import { leadWith } from '../../story/text/status.ts';
import type { Effect } from '../../story/text/status.ts';
import type { MeshMoment } from './service-mesh.types.ts';
import { pictures } from './pictures/index.ts';
import { firstPicture } from './service-mesh.first-picture.ts';
import { sentence, splitSentence } from './service-mesh.words.ts';
import { statusOf } from './drawing/hosts.ts';

const latestTopic = ({ readerActions }: MeshMoment): string => (readerActions ? topicOf(readerActions.at(-1)!) : '');

export function freePlay(moment: MeshMoment): readonly Action[] {
  const { state, nowUs } = moment;
  // Only a caller without a certificate can tell strict from permissive.
  if (latestTopic(moment) === 'mtls') {
    const shown = choosePicture(firstPicture, moment as Moment<ServiceMeshState>).moment;
    const target = splitService(state)
      .hosts.filter((id) => includesNode(shown, id) && statusOf(state, state.hosts.get(id)!, nowUs) === 'ok')
      .at(-1);
    if (target) return [{ action: 'request', target, args: { plain: true } }];
  }

  // A reader's own request would get lost among others.
  const hasAsked = [...state.requests.values()].some(({ startUs }) => startUs === nowUs);
  if (state.config.requestRate > 0 || hasAsked || hasTried(moment, 'requestRate')) return [];
  return [{ action: 'set', args: { name: 'requestRate', value: 10 } }];
}

/** A picture that draws one host for all has to show the others, once a fault sends calls to them. */
const otherHost = 'h3';

const needs = {
  p1: 'control-plane',
  partition: 'control-plane',
  'push-config': 'control-plane',
  'rotate-cert': 'control-plane',
  split: 'versions',
  h2: otherHost,
  random: otherHost,
};

export const freePicture = (moment: MeshMoment): string | undefined =>
  fullerPicture(moment, { pictures, needs, fuller: { mtls: 'data-plane', retries: 'canary' } });

/** Says why a change of the retries shows nothing yet, while the only faulty host is ejected. */
function heldOff({ state, nowUs, text, name }: MeshMoment): string | undefined {
  const [host, another] = [...state.hosts.values()].filter((each) => statusOf(state, each, nowUs) !== 'ok');
  if (!host?.failing || another || statusOf(state, host, nowUs) !== 'ejected') return undefined;

  return text('service-mesh.now.held-off', { name: name(host.id) });
}

/** What the reader's change of the configuration does, or that a proxy is still waiting for it. */
function configResult(moment: MeshMoment, topic: string): string | undefined {
  const { state, text } = moment;
  const { version, policy } = state.plane;
  const running = [...state.proxies.values()].filter((proxy) => proxy.version !== null);
  if (running.some((proxy) => proxy.version !== version)) return text('service-mesh.stale', { version });

  if (topic === 'split') return splitSentence(moment, 'now.split');
  if (topic === 'mtls') return text(`service-mesh.now.${policy.mtls === 'strict' ? 'strict' : 'permissive'}`);
  if (topic === 'outlierErrors') return text(`service-mesh.note.${policy.breaker}`, { errors: policy.outlierErrors });
  if (topic === 'push-config') return text('service-mesh.now.pushed', { version });
  return text(`service-mesh.now.${policy.retries > 0 ? 'retries' : 'no-retries'}`, { count: policy.retries });
}

function latestResult(moment: MeshMoment): string | undefined {
  const { state, nowUs, text, name, readerActions } = moment;
  const { target = '', timeUs } = readerActions!.at(-1)!;
  const topic = latestTopic(moment);
  if (['split', 'mtls', 'retries', 'outlierErrors', 'push-config'].includes(topic)) return configResult(moment, topic);

  const certificate = state.identities.get(target)?.certificate;
  if (topic === 'rotate-cert' && certificate && certificate.notBeforeUs >= timeUs && certificate.notAfterUs > nowUs)
    return text('service-mesh.now.rotated', { name: name(target) });
  return undefined;
}

export function effect(moment: MeshMoment, faults: readonly string[]): Effect {
  if (!moment.readerActions) return sentence(moment);

  const result = latestResult(moment);
  const rest = latestTopic(moment) === 'retries' && moment.state.plane.up && heldOff(moment);
  if (result && rest) return { strong: result, rest };

  const isAfterFault = faults.length > 0 || moment.readerActions.at(-1)!.isFault === true;
  return leadWith(result, sentence(moment, Boolean(result) || isAfterFault));
}
