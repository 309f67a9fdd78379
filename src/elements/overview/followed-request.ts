import type { OverviewMoment } from './overview.types.ts';

export interface FollowedRequest {
  readonly id: string;
  /** The machine that it came through, then the owners that it has tried. */
  readonly path: readonly number[];
  /** Undefined while it is in flight. */
  readonly ok?: boolean;
}

/** The oldest request between machines that is in flight or has just ended. */
export function followedRequest({ state, nowUs }: OverviewMoment): FollowedRequest | undefined {
  const { latencyUs, jitterUs } = state.config;
  const ended = state.answers.filter(({ atUs }) => nowUs - atUs < 1.5 * latencyUs + 4 * jitterUs);
  return [...ended, ...state.requests.values()]
    .filter(({ path }) => path.length > 1)
    .sort((a, b) => Number(a.id.slice(1)) - Number(b.id.slice(1)))[0];
}
