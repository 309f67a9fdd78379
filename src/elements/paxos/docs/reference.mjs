export const actions = {
  'propose n1 value=A': 'The proposer tries to get `value` chosen.',
};

export const guarantees = {
  agreement: 'Only one value is chosen, whether or not a node learns it.',
};

export const readouts = {
  chosen: 'Values of the proposals that a majority of acceptors has accepted, even if they have accepted others since.',
  'wanted.<node>': 'The value that the proposer was asked to propose, until it learns a chosen one or crashes.',
  learned: 'Values that a proposer knows to be chosen.',
};
