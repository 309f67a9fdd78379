/** English strings for presenter mode. */
export const strings = {
  'presenter.present': 'Present',
  'presenter.leave': 'Exit (Esc)',
  'presenter.bar': 'Presentation',
  'presenter.next': 'Next note',
  'presenter.previous': 'Previous note',
  'presenter.at': '{at} of {count}',
  'presenter.begin': 'Press Page Down or Space for the next note, Esc to exit.',
};

export const presenterMessages = {
  'presenter.error.no-notes': 'there is no diagram with notes to present',
};
