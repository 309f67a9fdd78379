/** The switch of a story about read and write quorums, without its label. */
import type { SettingValue } from '../../models/kernel/settings.ts';
import type { Translate } from '../text/strings.ts';
import { asNumber } from './subject-question.ts';

interface Quorums {
  readonly servers: number;
  readonly read: number;
  readonly write: number;
}

/**
 * The other value is the nearest one at which reads start or stop meeting every write.
 *
 * @param written - The settings, in which 0 lets the model choose.
 */
export function quorumQuestion(
  written: { readonly readQuorum: number; readonly writeQuorum: number },
  { servers, read, write }: Quorums,
) {
  const [name, own, rest] =
    write < servers ? (['readQuorum', read, write] as const) : (['writeQuorum', write, read] as const);
  if (rest >= servers) return undefined;

  const other = own + rest > servers ? servers - rest : servers - rest + 1;
  return {
    name,
    values: other < own ? ([other, written[name]] as const) : ([written[name], other] as const),
    say: (value: SettingValue, text: Translate<never>) => asNumber(value || own, text),
  };
}
