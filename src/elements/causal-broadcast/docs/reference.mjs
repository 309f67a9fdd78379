export const actions = {
  broadcast: 'The node sends a message to all others.',
};

export const guarantees = {
  'causal-delivery': 'Causes are delivered first.',
};

export const readouts = {
  held: 'Messages that wait for their causes.',
  'delivered.<node>': 'The last eight messages that the node delivered.',
};

export const pictures = {
  conversation: {
    description:
      'What each node delivers or holds back, over time. A1 is called the question, A2 the follow-up, and B1 the reply if it depends on A1.',
    markup:
      '<ds-causal-broadcast picture="conversation" scenario="causal-broadcast" time="600ms"></ds-causal-broadcast>',
  },
};
