const readouts = {
  messagesInFlight: 'Messages in flight.',
  messagesSent: 'Messages sent so far.',
};

const events = {
  'protocol.action': '`node` ran this `action`.',
  'protocol.message': '`node` received a message of this `type` and `label` from `peer`.',
  'protocol.timer': 'The timer with this `name` fired on `node`.',
  'protocol.duplicate': 'The network duplicated a message with this `label` from `node`.',
};

const violation = { 'protocol.violation': 'This `invariant` became false, for the reason in `text`.' };

const camelCase = (name) => name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());

/** Adds what all built-in protocols share to the descriptions of one. */
export const withProtocolDocs = (own) => ({
  targets: 'A target is a node, by its name or an id such as `n1`, or a `random` running node.',
  ...own,
  events: { ...events, ...(own.guarantees && violation), ...own.events },
  readouts: {
    ...readouts,
    ...Object.fromEntries(
      Object.keys(own.guarantees ?? {}).map((name) => [camelCase(name), `Whether \`${name}\` has held so far.`]),
    ),
    ...own.readouts,
  },
});
