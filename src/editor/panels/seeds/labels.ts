import type { FigureReport } from '../../check/report.ts';
import type { Subject } from './wish.ts';

function inWords(code: string): string {
  const words = code
    .replace(/(?<=[a-z\d])(?=[A-Z])|[.-]/g, ' ')
    .toLowerCase()
    .replace(
      /(?:^part )?\bp(\d\d)\b/,
      (_, rank: string) => `${rank === '50' ? 'median' : `${rank}th percentile`} time`,
    );
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** `undelivered.a>b` becomes “Undelivered: Users → API”. */
export function subjectLabel({ of, name }: Pick<Subject, 'of' | 'name'>, nodes: FigureReport['nodes']): string {
  const [head = '', ...path] = name.split('.');
  if (of === 'event' || path.length === 0) return inWords(name);
  const nameOf = (id: string): string | undefined => nodes.find((node) => node.id === id)?.name;
  const ends = path.join('.').split('>');
  // A node's id may contain a dot.
  const shown = ends.map(
    (end) =>
      nameOf(end) ??
      end
        .split('.')
        .map((id) => nameOf(id) ?? id)
        .join(', '),
  );
  return `${inWords(head)}: ${shown.join(' → ')}`;
}
