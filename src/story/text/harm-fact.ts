/** The readouts that count what has gone wrong in a whole run, such as lost writes. */
import type { Fact, Moment } from '../concept.ts';

type Slug = 'cap-theorem' | 'replication' | 'network-partition' | 'message-queue';

interface Harm {
  readonly label: string;
  readonly count: number;
  readonly role: NonNullable<Fact['role']>;
  /** All of it happened before the reader's last change, which must not seem to be its cause. */
  readonly isEarlier: boolean;
}

/** The label never changes, so the value says whether the harm is an earlier one. Only a new one has a colour. */
export function harmFact<Own extends Slug>(
  slug: Own,
  { text }: Pick<Moment<unknown, `${NoInfer<Own>}.earlier`>, 'text'>,
  { label, count, role, isEarlier }: Harm,
): Fact {
  if (count > 0 && isEarlier) return { label, value: text(`${slug}.earlier`, { count }), effect: 'side' };
  return { label, value: text('{count}', { count }), ...(count > 0 && { role }) };
}
