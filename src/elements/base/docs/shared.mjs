/**
 * Each file in this folder describes one diagram for the reference and the manifest, so the text never ships to
 * readers. `compare-with-model.mjs` compares them with the models.
 *
 * - `actions` describes a protocol's own actions, keyed by an example. Others are described in their model's table.
 * - `targets` is a sentence with each example target in backticks.
 * - `guarantees` describes the values of `expect`.
 * - `readouts` describes those of a protocol. Other diagrams describe theirs in `*.measures.ts`.
 * - `events` describes each event type and mentions every field in backticks. Quote values, as in `'commit'`.
 */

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
