/** Builds a `Concept` from an author's protocol, like the one that each built-in element declares. */
import { fallbackOf } from '../../models/kernel/settings.ts';
import { builtInActions } from '../../models/protocol/actions.ts';
import { print } from '../../models/protocol/data.ts';
import { kebabCase, parseDefinition } from '../../models/protocol/definition.ts';
import type { Protocol } from '../../models/protocol/definition.ts';
import { protocolModel } from '../../models/protocol/model.ts';
import { canRun } from '../../models/protocol/own-actions.ts';
import { configOf, maxNodes } from '../../models/protocol/settings.ts';
import { isRunning, ownNameOf, presentIn } from '../../models/protocol/state.ts';
import type { ProtocolConfig, ProtocolState } from '../../models/protocol/state.ts';
import type { ListedAction } from '../../story/action-spec.ts';
import type { Card, Concept, Fact } from '../../story/concept.ts';
import { viewCommands } from '../../story/markup/commands.ts';
import { isOurs } from '../../story/markup/tags.ts';
import { choosePicture } from '../../story/picture/choose-picture.ts';
import type { SearchSpace } from '../../story/search/space.ts';
import { faultActions, faultButton } from '../../story/text/faults.ts';
import { strings } from '../../languages/en/protocol.ts';
import { describeTable, legendOf, titleOf } from './appearance.ts';
import type { ProtocolMoment } from './appearance.ts';
import { sizeOf } from './drawing/layout.ts';
import { following } from './protocol.following.ts';
import { inspect, table } from './protocol.panels.ts';
import { layers, marks } from './drawing/system.ts';
import { impliedPicture, picturesOf } from './pictures/index.ts';
import { isReserved } from './reserved-names.ts';
import { notationOf } from './protocol.sequence.ts';
import {
  events,
  factsOf,
  measuresOf,
  problemsIn,
  readoutsOf,
  sentence,
  undecided,
  verdicts,
} from './protocol.words.ts';
import type { StringId } from '../../languages/words.ts';

const isAnyRunning = (state: ProtocolState): boolean => presentIn(state).some(isRunning);
const isAnyDown = (state: ProtocolState): boolean => presentIn(state).some(({ up }) => !up);

const faults: readonly ListedAction<ProtocolState>[] = [
  faultButton('recover', { label: 'protocol.recover', icon: 'heal', when: isAnyDown }),
  faultButton('crash', { label: 'protocol.crash', target: 'random', icon: 'bolt', when: isAnyRunning }),
  { action: 'cut', label: 'action.cut', needs: 'groups' },
  { action: 'heal', label: 'action.heal', needs: 'nothing' },
  ...faultActions('freeze', 'thaw', 'slow', 'drop', 'delay'),
];

function actionsOf(protocol: Protocol): ListedAction<ProtocolState>[] {
  const own = [...protocol.commands].map((action): ListedAction<ProtocolState> => {
    // A label that is no id is shown as it is.
    const label = titleOf(action) as StringId;
    const when = (state: ProtocolState): boolean => presentIn(state).some((member) => canRun(protocol, member, action));
    return { action, label, needs: 'node', verb: { label, icon: 'plus', when } };
  });
  const handles = (name: 'onJoin' | 'onLeave'): boolean =>
    [...protocol.roles.values()].some(({ behavior }) => behavior[name]);
  const hasRoom = (state: ProtocolState): boolean => presentIn(state).length < maxNodes;
  const join: ListedAction<ProtocolState> = { action: 'join', label: 'protocol.join', needs: 'nothing' };
  const optional: ListedAction<ProtocolState>[] = [
    ...(handles('onJoin') ? [{ ...join, verb: { label: join.label, icon: 'plus', when: hasRoom } } as const] : []),
    ...(handles('onLeave') ? [{ action: 'leave', label: 'protocol.leave', needs: 'node', isRare: true } as const] : []),
  ];
  const rare: ListedAction<ProtocolState>[] = [
    ...faultActions('skew'),
    { action: 'timeout', label: 'protocol.timeout', needs: 'node' },
    { action: 'duplicate', label: 'protocol.duplicate', needs: 'message' },
  ];
  return [...own, ...optional, ...faults, ...rare].filter(
    (spec) => own.includes(spec) || !protocol.commands.has(spec.action),
  );
}

/** Readouts come in pairs. An invariant, which is a fact with a role, needs a whole row. */
function cardsOf(all: readonly Fact[]): Card[] {
  const rows = all.filter(({ role }) => role).map((fact) => [fact]);
  const readouts = all.filter(({ role }) => !role);
  while (readouts.length > 0) rows.push(readouts.splice(0, 2));
  return rows.map((facts) => ({ kind: 'facts', facts }));
}

export interface ProtocolConcept extends Concept<ProtocolConfig, ProtocolState> {
  readonly protocol: Protocol;
}

/** Authors could take these tags before they were built in. See `own-tags.ts`. */
const onceFree =
  /^ds-(abd|causal-broadcast|chain-replication|chandy-lamport|chord|gossip|logical-clocks|paxos|pbft|swim)$/;

export function checkTag(tag: string): void {
  const call = `defineProtocol(${print(tag)})`;
  if (typeof tag !== 'string' || !/^[a-z][^\sA-Z]*$/.test(tag) || !tag.includes('-'))
    throw new TypeError(`${call}: the tag must be lowercase and contain a hyphen, such as "my-gossip".`);
  if (isOurs(tag) && !onceFree.test(tag))
    throw new TypeError(`${call}: this tag belongs to a built-in element. Choose another one.`);
}

const isAction = (name: string): boolean => name === 'set' || builtInActions.has(name) || viewCommands.includes(name);

/**
 * Needs no DOM.
 *
 * @param isInherited - Whether this browser's elements have a property of that name, besides the reserved ones.
 * @throws `ProtocolError` for an invalid definition.
 */
export function protocolConcept(
  tag: string,
  given: unknown,
  isInherited: (name: string) => boolean = () => false,
  hasReservedHeight = false,
): ProtocolConcept {
  const isSetting = (name: string): boolean => isReserved(name) || isInherited(name);
  const protocol = { ...parseDefinition(given, { isSetting, isAction }), hasReservedHeight };
  const { settings, definition, guarantees } = protocol;
  const pictures = picturesOf(protocol);
  const chosen = (moment: ProtocolMoment) => choosePicture({ pictures, impliedPicture, settings }, moment);
  return {
    protocol,
    slug: 'protocol',
    // At the default latency, a message is on screen for half a second.
    pace: 2 * Number(fallbackOf(settings['latency']!)),
    model: protocolModel(protocol),
    settings,
    configure: (values) => configOf(protocol, values),
    scenarios: new Map(['default', 'none'].map((name) => [name, { actions: [], stillMs: 0 }])),
    pictures,
    impliedPicture,
    layers,
    following,
    growth: {
      load: () => null,
      size(at, width) {
        const { name, moment } = chosen(at);
        return sizeOf(protocol, moment, pictures[name as keyof typeof pictures].sizing, width);
      },
      firstPose: () => undefined,
      viewport: () => undefined,
    },
    marks,
    titles: (_, { wording }) => ({ heading: wording?.label(definition.title ?? '') || definition.title || tag }),
    subtitle: ({ state, text }) => text('protocol.subtitle', { nodes: presentIn(state).length }),
    nodes: ({ members }) => [...members.keys()],
    defaultName: (id, _, state) =>
      ownNameOf(protocol, state?.members.get(id) ?? { index: Number(/^n(\d+)$/.exec(id)?.[1]) - 1 }) ??
      id.toUpperCase(),
    givenBody: ({ state }, id) => state.members.get(id)?.label.body,
    actions: actionsOf(protocol),
    events,
    legend: (moment) => legendOf(protocol, moment),
    needsLegend: definition.legend !== undefined,
    spoken: describeTable,
    facts: (moment) => factsOf(protocol, moment),
    cards: (moment) => cardsOf(factsOf(protocol, moment)),
    sentence: (moment) => sentence(protocol, chosen(moment).moment),
    table: (moment) => table(protocol, moment),
    inspect: (moment, kind, id) => inspect(protocol, moment, kind, id),
    readouts: (moment) => readoutsOf(protocol, moment),
    measures: measuresOf(protocol),
    notation: async () => notationOf(protocol),
    trail: definition.trail && (async () => (await import('./protocol.trail.ts')).ruleOf(protocol)),
    expects: guarantees.map(kebabCase),
    verdicts: (moment) => verdicts(protocol, moment),
    undecided: (moment, isEnd) => undecided(protocol, moment, isEnd),
    forProtocol: {
      hasOwnLabels: true,
      rules: definition.rules,
      problems: problemsIn,
      searchSpace: async () => (await import('./protocol.search.ts')).searchSpaceOf(protocol) as SearchSpace,
    },
    strings,
  };
}
