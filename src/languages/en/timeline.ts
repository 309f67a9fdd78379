/** English strings for the timeline. */
export const strings = {
  'timeline.title': 'Events',
  'timeline.show': 'Show',
  'timeline.milestones': 'Milestones only',
  'timeline.milestone': 'Milestone',
  'timeline.time': 'Time',
  'timeline.diagram': 'Diagram',
  'timeline.what': 'What happened',
  'timeline.caption': 'Events in {names}, oldest first. Select a time to seek all diagrams to it.',
  'timeline.nothing': 'Nothing has happened yet.',
  'timeline.nothing-of-it': 'No events match the filter yet.',
  'timeline.waiting': 'The diagrams are still loading.',
  'timeline.now': 'now',
  'timeline.more': 'Earlier events are not listed.',
};

export const timelineMessages = {
  'timeline.error.no-diagram': 'no diagram is specified',
};
