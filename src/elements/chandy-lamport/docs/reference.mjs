export const actions = {
  'transfer n1 to=n2 amount=10': 'The branch sends this `amount` `to` another.',
  'take-snapshot': 'The branch starts a snapshot.',
};

export const guarantees = {
  conservation: 'A snapshot contains all the money.',
};

export const readouts = {
  inBranches: 'The money in the branches now.',
  inSnapshot: 'The money in the latest snapshot that every node has finished.',
};

export const pictures = {
  recording: {
    description: 'Transfers and markers over time, what each branch records, and the sum.',
    markup: '<ds-chandy-lamport picture="recording" scenario="distributed-snapshot" time="600ms"></ds-chandy-lamport>',
  },
};
