import type { ModelEvent } from '../../models/kernel/model.ts';
import type { Moment } from '../concept.ts';
import type { SharedId } from '../../languages/words.ts';

/** The most recent event of any of these types that matches. */
export function latest(
  { last }: Pick<Moment<unknown>, 'last'>,
  types: readonly string[],
  matches?: (event: ModelEvent) => boolean,
): ModelEvent | undefined {
  return types.flatMap((type) => last?.(type, matches) ?? []).sort((a, b) => b.seq - a.seq)[0];
}

/** An HTTP response in a word or two. Status 0 is a connection that was refused or reset. */
export function statusWords(status: number, { text }: Pick<Moment<unknown, SharedId>, 'text'>): string {
  if (status > 0 && status < 400) return text('follow.ok');
  return status === 0 ? text('follow.error') : text('follow.error-status', { status });
}
