export const actions = {
  'write c1 value=1': 'The client writes `value`.',
  read: 'The client reads.',
};

export const guarantees = {
  linearizability: 'Reads and writes fit one order that respects real time.',
};

export const readouts = {
  chainLength: 'Servers in the master’s chain, including a crashed one that it has not removed yet.',
  lastRead: 'The result of the latest read.',
};
