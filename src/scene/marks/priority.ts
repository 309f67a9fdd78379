/**
 * The order of all text that can move. Higher ranks are placed first, so lower ones are dropped first. The documented
 * ones are for labels. Those between them are for the text of nodes and messages, in `layout/label-requests.ts`.
 */
export const PRIORITIES = {
  minorCaption: 9,
  /** The picture is complete without it. */
  hint: 10,
  message: 20,
  /** A measurement or the name of a prop. */
  detail: 25,
  followedMessage: 29,
  caption: 30,
  /** It explains a mark. */
  note: 35,
  leaderCaption: 40,
  /** Nothing else in the picture shows this. From here on, a label that does not fit is a defect. */
  fact: 44,
  badge: 45,
  /** The result of a request. */
  answer: 49,
  selectedCaption: 50,
  selectedBadge: 51,
  /** Why it happens. */
  cause: 52,
  name: 100,
} as const;

/** The ranks that a label may have. */
export type Priority = 'hint' | 'detail' | 'note' | 'fact' | 'answer' | 'cause';
