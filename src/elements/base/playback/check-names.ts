import { reportUnusedNames } from '../../../story/checks/report-bad-input.ts';
import { isReadersRun } from './authored.ts';
import type { DiagramContext } from '../context.ts';
import type { SessionState } from './session.contract.ts';

export function checkNames<Config extends object, State>(
  { problems, settings }: DiagramContext,
  session: SessionState<Config, State>,
): void {
  if (isReadersRun(session)) return;
  // Reading the state would build the run in the task that starts the diagram.
  if (settings.get('names') === '') return problems.clear('names');
  const { concept, descriptions } = session;
  const { nameOf } = descriptions;
  session.guard(() => reportUnusedNames(problems, settings, { concept, nameOf }, session.state));
}
