export const guarantees = {
  accuracy: 'Only crashed members are suspected.',
};

export const readouts = {
  suspicions:
    'Suspected entries in the views of the running members. A member that three others suspect counts three times.',
  removals: 'Removed entries in those views.',
};
