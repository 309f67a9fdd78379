export const actions = {
  'append c1 value=A': 'The client asks the replicas to append `value`.',
};

export const guarantees = {
  agreement: 'Honest replicas commit the same requests.',
};

export const readouts = {
  accepted: 'Results that clients have accepted.',
  'committed.<node>': 'Sequence numbers that the replica has committed.',
};
