/** German strings for the timeline. */
import type { TimelineWords } from '../words.ts';

export const strings: TimelineWords = {
  'timeline.title': 'Ereignisse',
  'timeline.show': 'Zeigen',
  'timeline.milestones': 'Nur Meilensteine',
  'timeline.milestone': 'Meilenstein',
  'timeline.time': 'Zeit',
  'timeline.diagram': 'Diagramm',
  'timeline.what': 'Was geschah',
  'timeline.caption': 'Ereignisse in {names}, die ältesten zuerst. Eine Zeit zu wählen führt alle Diagramme dorthin.',
  'timeline.nothing': 'Noch ist nichts geschehen.',
  'timeline.nothing-of-it': 'Von dem, was gezeigt werden soll, ist noch nichts geschehen.',
  'timeline.waiting': 'Die Diagramme werden noch geladen.',
  'timeline.now': 'jetzt',
  'timeline.more': 'Frühere Ereignisse sind nicht aufgeführt.',

  'timeline.error.no-diagram': 'kein Diagramm ist genannt',
};
