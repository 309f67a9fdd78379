/** Extends the replication first picture with the full model, its actions and its narration. */
import type { Peer, PeerState } from '../../models/replication/peers/state.ts';
import { isPeers } from '../../models/replication/peers/state.ts';
import { nextPrimary } from '../../models/replication/readouts.ts';
import type { ReplicationState, Server } from '../../models/replication/state.ts';
import { currentPrimary } from '../../models/replication/state.ts';
import type { StrategyConfig, StrategyState } from '../../models/replication/strategies.ts';
import { strategies, strategyConfig } from '../../models/replication/strategies.ts';
import { packetMarks } from '../../scene/flat/packets.ts';
import { wallMarks } from '../../scene/flat/walls.ts';
import type { ActionSpec, Concept, EventSpec, Moment } from '../../story/concept.ts';
import { eventSentences } from '../../story/text/event-sentence.ts';
import { faultActions, faultEvents } from '../../story/text/faults.ts';
import { liveWords } from '../../story/languages/en/replication.ts';
import { byKind } from './kinds.ts';
import { isDeposed } from './lanes.ts';
import { drawPeers } from './peers.picture.ts';
import * as peers from './peers.words.ts';
import { firstPicture, subtitle } from './replication.first-picture.ts';
import { facts, readouts, sentence, verdicts } from './replication.words.ts';
import { following } from './replication.following.ts';

const asState = (state: unknown): StrategyState => state as StrategyState;
const isCut = (state: unknown): boolean =>
  asState(state).network.groups !== null || asState(state).network.cutLinks.size > 0;
const all = (state: unknown): readonly (Server | Peer)[] => {
  const system = asState(state);
  return [...(isPeers(system) ? system.peers : system.servers).values()];
};
/** Wraps a predicate so that it is false unless the system is in a single-primary mode. */
const singlePrimaryOnly =
  (holds: (state: ReplicationState) => boolean) =>
  (state: unknown): boolean => {
    const system = asState(state);
    return !isPeers(system) && holds(system);
  };
const hasPrimary = singlePrimaryOnly((state) => currentPrimary(state) !== null);
const mustRejoin = singlePrimaryOnly((state) =>
  [...state.servers.values()].some((server) => server.up && (server.diverged || isDeposed(state, server))),
);
const canPromote = singlePrimaryOnly((state) => currentPrimary(state) === null && nextPrimary(state) !== null);

/** An action that switches the mode. */
const modeVerb = (mode: string): ActionSpec => ({
  action: 'set',
  label: `replication.go.${mode}`,
  needs: 'message',
  verb: {
    label: `replication.go.${mode}`,
    args: { name: 'mode', value: mode },
    choice: { of: 'replication.go', inForce: (state) => asState(state).config.mode === mode },
  },
});

const actions: readonly ActionSpec[] = [
  {
    action: 'crash',
    label: 'action.crash',
    needs: 'node',
    verb: { label: 'replication.crash-primary', target: 'primary', icon: 'bolt', when: hasPrimary },
  },
  {
    action: 'crash',
    label: 'action.crash',
    needs: 'message',
    verb: {
      label: 'replication.crash-one',
      target: 'random',
      icon: 'bolt',
      when: (state) => isPeers(asState(state)) && all(state).every(({ up }) => up),
    },
  },
  {
    action: 'promote',
    label: 'replication.promote',
    needs: 'node',
    verb: { label: 'replication.promote', when: canPromote },
  },
  {
    action: 'rejoin',
    label: 'replication.rejoin',
    needs: 'node',
    verb: { label: 'replication.rejoin', icon: 'heal', when: mustRejoin },
  },
  {
    action: 'recover',
    label: 'action.recover',
    needs: 'node',
    verb: { label: 'replication.recover', icon: 'heal', when: (state) => all(state).some(({ up }) => !up) },
  },
  {
    action: 'heal',
    label: 'action.heal',
    needs: 'nothing',
    verb: { label: 'replication.heal', icon: 'heal', when: isCut },
  },
  modeVerb('async'),
  modeVerb('semi-sync'),
  modeVerb('sync'),
  modeVerb('multi-leader'),
  modeVerb('leaderless'),
  {
    action: 'cut',
    label: 'action.cut',
    needs: 'groups',
    verb: {
      label: 'replication.cut',
      icon: 'cut',
      when: (state) => !isPeers(asState(state)) && !isCut(state) && all(state).length > 1,
    },
  },
  {
    action: 'cut',
    label: 'action.cut',
    needs: 'message',
    verb: {
      label: 'action.cut',
      target: 'random',
      icon: 'cut',
      when: (state) => isPeers(asState(state)) && !isCut(state) && all(state).length > 1,
    },
  },
  { action: 'write', label: 'replication.write-one', needs: 'nothing' },
  { action: 'read', label: 'replication.read', needs: 'node' },
  { action: 'follow', label: 'replication.follow', needs: 'node' },
  ...faultActions('freeze', 'thaw', 'slow', 'skew', 'wipe', 'drop', 'delay'),
];

const say = eventSentences('replication', {
  word: (field, value, { text }) => (field === 'level' ? text(`replication.level.${value}`) : undefined),
  // A key that was never written has no value.
  more: ({ event: { data } }) => (data['value'] === null ? { value: '–' } : undefined),
});

const events: ReadonlyMap<string, EventSpec> = new Map<string, EventSpec>([
  ['replication.write', { say: say('write') }],
  ['replication.ship', { say: say('ship') }],
  ['replication.ack', { say: say('ack') }],
  [
    'replication.confirm',
    {
      answers: ['write'],
      say: say(({ data }) => (data['acks'] === 0 ? 'confirm-alone' : data['acks'] === 1 ? 'confirm-one' : 'confirm')),
    },
  ],
  ['replication.blocked', { milestone: true, tick: 'warn', say: say('blocked') }],
  [
    'replication.degraded',
    {
      milestone: true,
      tick: 'warn',
      say: say(({ data }) => (data['to'] === 'async' ? 'degraded' : data['ruled'] === true ? 'ruled' : 'restored')),
    },
  ],
  ['replication.lag', { say: say(({ data }) => (data['entries'] === 0 ? 'caught-up' : 'lag')) }],
  ['replication.read', { answers: ['read'], say: say('read') }],
  ['replication.stale-read', { say: say('stale-read') }],
  [
    'replication.failover',
    {
      milestone: true,
      tick: 'primary',
      say: say(({ data }) =>
        data['lost'] === 0 ? 'failover' : data['lost'] === 1 ? 'failover-lost-one' : 'failover-lost',
      ),
    },
  ],
  ['replication.fence', { tick: 'warn', say: say('fence') }],
  ['replication.rewind', { tick: 'replica', say: say('rewind') }],
  ['replication.taken', { say: say('taken') }],
  ['replication.agreed', { say: say(({ data }) => (data['acks'] === 1 ? 'agreed-alone' : 'agreed')) }],
  ['replication.answer', { say: say(({ data }) => (data['stale'] === true ? 'answer-stale' : 'answer')) }],
  ['replication.refused', { milestone: true, tick: 'warn', say: say(({ data }) => `refused-${String(data['op'])}`) }],
  ['replication.conflict', { milestone: true, tick: 'warn', say: say('conflict') }],
  ['replication.discarded', { say: say('discarded') }],
  ['replication.repair', { milestone: true, tick: 'ok', say: say('repair') }],
  ['replication.handoff', { milestone: true, tick: 'ok', say: say('handoff') }],
  ...faultEvents(say, ['crash', 'recover']),
  ['fault.slow', { say: say(({ data }) => (data['link'] === undefined ? 'slow' : 'slow-link')) }],
]);

type Legend = ReturnType<Concept<StrategyConfig, StrategyState>['legend']>;

function legendOfPeers({ text, state }: Moment<PeerState>): Legend {
  return [
    state.config.mode === 'multi-leader'
      ? { role: 'primary', label: text('replication.leader') }
      : { role: 'replica', label: text('role.replica') },
    { role: 'primary', shape: 'cube', label: text('replication.legend.write') },
    { role: 'replica', shape: 'ball', label: text('replication.legend.ack') },
    ...(state.config.mode === 'multi-leader'
      ? []
      : [{ role: 'primary' as const, shape: 'octahedron' as const, label: text('replication.legend.read') }]),
  ];
}

function legend({ text }: Moment<ReplicationState>): Legend {
  return [
    { role: 'primary', label: text('role.primary'), labelled: true },
    { role: 'replica', label: text('role.replica') },
    { role: 'primary', shape: 'cube', label: text('replication.legend.ship') },
    { role: 'replica', shape: 'ball', label: text('replication.legend.ack') },
    { role: 'fail', shape: 'ball', label: text('replication.legend.lag'), layer: 'lag' },
  ];
}

export const concept: Concept<StrategyConfig, StrategyState> = {
  ...firstPicture,
  // The first picture has no messages in flight, so it omits these marks.
  marks: [...firstPicture.marks, packetMarks, wallMarks],
  model: strategies(),
  configure: strategyConfig,
  following,
  draw: byKind(firstPicture.draw, drawPeers),
  subtitle: byKind(subtitle, peers.subtitle),
  nodes: (state) => all(state).map(({ id }) => id),
  actions,
  events,
  legend: byKind(legend, legendOfPeers),
  facts: byKind(facts, peers.facts),
  sentence: byKind(sentence, peers.sentence),
  readouts: byKind(readouts, peers.readouts),
  measures: () => import('./replication.measures.ts').then(({ measures }) => measures),
  notation: () => import('./replication.sequence.ts').then(({ notation }) => notation),
  expects: ['no-loss', 'no-lost-write', 'no-stale-read', 'one-primary'],
  workload: ['write', 'read', 'promote'],
  verdicts: byKind(verdicts, peers.verdicts),
  panels: () => import('./panels.ts'),
  strings: { ...firstPicture.strings, ...liveWords },
};
