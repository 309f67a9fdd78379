export const actions = {
  work: 'The node has a local event.',
  'send n1 to=n2': 'The node sends a message `to` another.',
};

export const guarantees = {
  'causal-order': 'Timestamps agree with happens-before.',
};

export const readouts = {
  'lamport.<node>': 'The node’s Lamport clock.',
  'vector.<node>': 'The node’s vector clock.',
};

export const pictures = {
  timestamps: {
    description: 'A line of events for each node, with their Lamport timestamps.',
    markup: '<ds-logical-clocks picture="timestamps" scenario="lamport-clock" time="600ms"></ds-logical-clocks>',
  },
  causes: {
    description: 'Local events with letters, and which of them happened before the latest.',
    markup: '<ds-logical-clocks picture="causes" scenario="happens-before" time="600ms"></ds-logical-clocks>',
  },
};
