/** Reports steps and notes whose `expect` fails. Runs that the reader has modified are never checked. */
import { reportBadChildren } from '../../story/checks/report-bad-input.ts';
import { whenIdle } from './checks/when-idle.ts';
import type { DiagramContext } from './context.ts';
import { claimsOf } from '../../story/markup/claims.ts';
import type { Claim } from '../../story/markup/claims.ts';
import { loadPart } from './page/load-part.ts';
import type { Session } from './playback/session.ts';

export class ClaimChecker<Config extends object, State> {
  readonly #context: DiagramContext;
  readonly #session: Session<Config, State>;
  #claims: readonly Claim[] = [];

  constructor(context: DiagramContext, session: Session<Config, State>) {
    this.#context = context;
    this.#session = session;
    context.changes.listen((change) => {
      if (change !== 'restart' && change !== 'words') return;
      const claims = claimsOf(session.children.notes, session.steps, session.plan);
      if (change === 'words' && JSON.stringify(claims) === JSON.stringify(this.#claims)) return;
      this.#claims = claims;
      if (claims.length === 0) context.problems.clear('claims');
      // The visible run already reports model and network errors.
      else this.#check(claims).catch(() => undefined);
    });
  }

  async #check(claims: readonly Claim[]): Promise<void> {
    const { problems } = this.#context;
    const session = this.#session;
    // Skip runs that come from a permalink, a slider, or actions synced from another diagram.
    const isWanted = (): boolean =>
      claims === this.#claims && !session.restored && !session.varied && session.repeated.length === 0;
    await whenIdle(this.#context);
    const { failedClaims } = await loadPart(() => import('../../story/checks/failed-claims.ts'));
    if (!isWanted()) return;
    const failed = await failedClaims(claims, session.story, session.storyMs, isWanted);
    if (isWanted())
      reportBadChildren(
        problems,
        failed.map(({ phrase }) => phrase),
        'claims',
      );
  }
}
