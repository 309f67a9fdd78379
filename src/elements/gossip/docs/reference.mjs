export const actions = {
  'start-rumor': 'The node starts the rumor.',
  'delete-rumor': 'The node deletes the rumor.',
  join: 'Adds a node.',
};

export const guarantees = {
  'permanent-deletion': 'A rumor does not return to the node that deleted it.',
};

export const readouts = {
  informed: 'Nodes that have the rumor.',
  certificates: 'Nodes that have a death certificate.',
  uninformed: 'Nodes that do not have the rumor.',
  rounds:
    'Rounds from the first to the last node that heard what it now has, counting both. A round lasts one `interval`.',
};
