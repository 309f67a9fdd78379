/** The ways in which pictures caption a node. */
import type { NodeMark } from '../../../scene/picture.ts';
import { shows } from '../../../story/picture/layers.ts';
import { keyName } from '../../../story/text/node-names.ts';
import type { PartitionMoment } from '../network-partition.types.ts';
import { clockWords } from './clock-text.ts';
import { clockOf } from './dials.ts';
import { isUnsure } from './doubts.ts';
import type { Layout } from './layout.ts';
import { isFenced } from './nodes.ts';
import type { Shown, Wording } from './wording.contract.ts';

/** The node's role, unless its body says the same. */
export const unusualRole = ({ text }: PartitionMoment, { word = '' }: NodeMark): string =>
  word === text('role.replica') || word === text('role.primary') ? '' : word;

/** The node's role, unless its side is too crowded for the usual ones. */
const anyRole = (moment: PartitionMoment, shown: Shown, { isFacing }: Layout): string =>
  isFacing || moment.state.nodes.size <= 2 ? shown.mark.word! : unusualRole(moment, shown.mark);

/** What a node's cards need explained: siblings, or a vector clock. */
function noteOf(moment: PartitionMoment, { node, strip }: Shown): string {
  const { text, name } = moment;
  const last = strip?.versions.at(-1);
  if (strip?.siblings) return text('network-partition.siblings', { count: strip.versions.length });
  // A clock explains nothing while every node has the same version.
  const hasClock = last && last.by !== 'ancestor' && node.volatile.role === 'primary' && shows(moment, 'clocks');
  return hasClock && last.clock ? clockWords(last.clock, name) : '';
}

function captionOf({ node, mark }: Shown, role: string, note: string): string {
  if (!note || !node.up || node.frozen) return role;
  return !role || mark.role === 'replica' ? note : `${role} · ${note}`;
}

/** Roles, and notes on the cards. */
export const inFull: Wording = {
  // On a phone, the cards of a large network are too small for it.
  onCards: (key, { tall, state }) => (tall && state.nodes.size > 6 ? undefined : key),
  beside: (moment, shown, layout) => ({
    caption: captionOf(shown, anyRole(moment, shown, layout), noteOf(moment, shown)),
  }),
};

/** Roles alone, for a whole network on a phone. */
export const inBrief: Wording = {
  // The cards of siblings, or of a large network, have no room for a key.
  onCards: (key, { state }) =>
    key.length < 3 && state.nodes.size <= 4 && state.stats.conflicts === 0 ? key : undefined,
  beside: (moment, shown, layout) => ({
    ...(isFenced(shown.node) ? { badge: shown.mark.word! } : { caption: anyRole(moment, shown, layout) }),
    needsCaption: !layout.isFacing || moment.state.nodes.size <= 4,
  }),
};

/** Only what the bodies do not say. */
export const inNotes: Wording = {
  ...inFull,
  beside: (moment, shown) => ({ caption: captionOf(shown, unusualRole(moment, shown.mark), noteOf(moment, shown)) }),
};

/** As `inNotes`, with the name of a set, for which its cards have no room, a node's clock and a replica's doubt. */
export const inStory: Wording = {
  ...inFull,
  beside(moment, shown) {
    const { resolve, crdt } = moment.state.config;
    const isSet = resolve === 'crdt' && crdt === 'or-set';
    const note = isSet && shown.strip ? keyName(moment.name, shown.strip.key) : noteOf(moment, shown);
    const { carries, time = '' } = clockOf(moment, shown.node) ?? {};
    return {
      caption: captionOf(shown, unusualRole(moment, shown.mark), note || time),
      carries,
      ...(isUnsure(moment, shown.node) && { carries: { body: 'card', text: '?', role: 'warn' } }),
    };
  },
};
