/** Tries an action without changing the run. */
import type { Action, Model } from '../../../models/kernel/model.ts';
import { Stream } from '../../../models/kernel/random.ts';

/** Whether the model accepts an action now. It acts on a copy of the state, in a world that forgets everything. */
export function wouldAccept<Config, State>(
  model: Model<Config, State>,
  { state, nowUs }: { readonly state: State; readonly nowUs: number },
  action: Action,
): boolean {
  const world = { nowUs, schedule: () => 0, emit: () => undefined, random: (name: string) => Stream.named(0, name) };
  try {
    return model.act(model.copy(state), action, world).ok;
  } catch {
    // An error in an author's handler is reported once the action really runs.
    return true;
  }
}
