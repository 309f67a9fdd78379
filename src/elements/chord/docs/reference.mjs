export const actions = {
  'lookup n1 key=20': 'The node looks up the owner of `key`, from 0 to 31.',
  join: 'Adds a node.',
};

export const guarantees = {
  'ring-order': 'No successor skips an original node.',
};

export const readouts = {
  members: 'Nodes on the ring.',
  correctSuccessors: 'Nodes whose successor is the next node on the ring.',
  owner: 'The latest answer to a lookup. While the ring is changing, it may not be the true owner.',
  hops: 'The hops of that lookup.',
};
