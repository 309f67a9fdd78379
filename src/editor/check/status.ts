import type { Report } from './report.ts';

/** The part of a session that says how far the check is. */
interface Checked {
  readonly post: { readonly text: string };
  readonly report: Report | undefined;
}

export const currentReport = ({ post, report }: Checked): Report | undefined =>
  report?.text === post.text ? report : undefined;

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** The result of the check, in one line. */
export function statusOf(session: Checked): string {
  const report = currentReport(session);
  if (report?.state === 'failed') return report.notes[0]!.text;
  const [first, ...others] = report?.problems ?? [];
  const more = others.every(({ mayFollow }) => mayFollow) ? 'that may follow from it' : 'more';
  if (first) return `Line ${first.line}: ${first.text}${others.length > 0 ? ` (and ${others.length} ${more})` : ''}`;
  if (report?.state !== 'done') return 'Checking…';
  if (report.isPartial) return 'Only partly checked (see the notes)';
  if (report.figures.length === 0) return 'No diagram in this text';
  if (!report.figures.some(({ runs }) => runs)) return 'Nothing to draw yet';
  return report.notes.length > 0 ? `No problems, ${counted(report.notes.length, 'note')}` : 'No problems';
}
