/**
 * Each file in this folder describes one diagram for the reference and the manifest, so the text never ships to
 * readers. `compare-with-model.mjs` compares them with the models.
 *
 * - `actions` is keyed by signature, as in `slow(factor)`.
 * - `targets` is a sentence with each example target in backticks.
 * - `guarantees` describes the values of `expect`.
 * - `readouts` describes those of a protocol. Other diagrams describe theirs in `*.measures.ts`.
 * - `events` describes each event type and mentions every field in backticks. Quote values, as in `'commit'`.
 */

export const addedCuts =
  'A new partition replaces the current one, [unless `add` is true](../authors-guide.md#several-cuts).';

/** The actions of every model that has a network. `cut` describes what happens without a target. */
export const networkActions = ({
  delayMs,
  slow = 'Multiplies the latency of the target’s messages by `factor` (above 0, up to 1,000; default 4).',
  cut = '',
  recover = '',
}) => ({
  crash: 'Crashes the target. It loses everything that is not on disk.',
  recover: `Restarts the target, or every crashed node if there is no target. ${recover}`,
  freeze: 'Suspends the target, as in a long garbage collection pause. It keeps its state, and messages wait for it.',
  thaw: 'Resumes a frozen target.',
  'slow(factor)': `${slow} A factor of 1 restores normal speed.`,
  'cut(groups, add)': `Partitions the network into \`groups\`, cuts the target link, or isolates the target node. ${addedCuts} ${cut}`,
  heal: 'Restores the target link, or the whole network if there is no target.',
  'drop(type, nth, count)':
    'Drops the message whose id is the target, or [messages on the target link](../authors-guide.md#dropping-and-delaying-messages).',
  'delay(by, type, nth, count)': `Delays messages, which are selected as for \`drop\`. \`by\` is in ms and defaults to ${delayMs}.`,
});

/** A diagram gets the event of each fault that it has an action for. */
export const faultEvents = {
  'fault.crash': '`node` crashed.',
  'fault.recover': '`node` recovered.',
  'fault.wipe': '`node` lost its disk.',
  'fault.freeze': '`node` was suspended.',
  'fault.thaw': '`node` resumed.',
  'fault.slow': '`node` was slowed down by `factor`.',
  'fault.skew': 'The clock of `node` was skewed. `by` is the amount in ms.',
  'fault.cut': 'The network was partitioned into `groups`, or one `link` was cut.',
  'fault.heal': 'The network healed. If `link` is present, only that cut was removed.',
  'fault.drop': 'An action dropped the message with the id `message`.',
  'fault.delay': 'An action delayed the message with the id `message`. `by` is the delay in ms.',
};
