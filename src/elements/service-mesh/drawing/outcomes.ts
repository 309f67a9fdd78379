/** The totals of a story, or since a reader's change: what the caller got, and how many calls went to each version. */
import { splitService } from '../../../models/service-mesh/state.ts';
import { splitCaller } from '../../../models/service-mesh/topology.ts';
import { causeLook } from '../../../scene/marks/label.ts';
import type { Floor, PictureBuilder } from '../../../scene/picture.ts';
import { showsNode } from '../../../story/picture/layers.ts';
import { hasOccurredSinceChange } from '../../../story/reader-actions.ts';
import { presentOutcomes, presentPeriod } from '../present-readouts.ts';
import { timeText } from '../service-mesh.subtitle.ts';
import type { MeshMoment } from '../service-mesh.types.ts';
import { resultsAt } from './layout.ts';
import type { Layout } from './layout.ts';

const words = { priority: 'fact', side: 'centre', ground: 'plain', strong: true, sure: true } as const;

/** Counts the caller's results. */
export function drawOutcomes(moment: MeshMoment, place: Floor, picture: PictureBuilder): void {
  const { state, text } = moment;
  const { ok, failed, slow, timedOut } = presentOutcomes(moment);
  const { faultDelay, faultAbort, timeoutUs } = state.plane.policy;
  const time = faultDelay && faultDelay.us < timeoutUs ? timeText(faultDelay.us, text) : '';
  // An injected 504 is no timeout.
  const failure = failed && failed === timedOut && !faultAbort ? 'timed-out' : 'failed';
  const rows = (
    [
      [true, time ? 'fast' : 'ok', ok - slow, 'ok'],
      [time, 'slow', slow, 'warn'],
      [!time || faultAbort || failed, failure, failed, failed ? 'fail' : 'text'],
    ] as const
  ).filter(([isShown]) => isShown);

  rows.forEach(([, key, count, role], line) => {
    const said = text(`service-mesh.got.${key}`, { count, time });
    picture.label({ id: `outcomes/${key}`, at: { ...place, y: 0 }, line, text: said, role, ...words });
  });
}

/** Points at the caller's proxy, and says what has become of its calls since the latest fault or change. */
export function nameHarm(moment: MeshMoment, { ends }: Layout, picture: PictureBuilder): void {
  const { state, text, changedUs } = moment;
  const { callerFailures: failed, callerRetries: retries } = presentPeriod(moment);
  const count = failed || retries;
  const caller = splitCaller(state.config);
  const at = ends.get(caller);
  if (changedUs === undefined || count === 0 || !at || !showsNode(moment, caller)) return;
  // A request may have failed before it reached this proxy.
  if (!failed && hasOccurredSinceChange(moment, 'mesh.request', ({ data }) => Number(data['status']) >= 500)) return;

  const words = text(`service-mesh.harm.${failed ? 'failed' : 'retried'}`, { count });
  picture.label({
    id: 'harm',
    at: { ...at, y: 0.4 },
    text: words,
    role: failed ? 'fail' : 'ok',
    ...causeLook,
  });
}

/** About as many calls as a story makes. Up to this total, the rows keep one scale, so that none of them shrinks. */
const storyCalls = 270;

/** A row of envelopes beside each version, in proportion to its calls, and their number. */
export function drawShares(moment: MeshMoment, { places, standIns }: Layout, picture: PictureBuilder): void {
  const { state, text } = moment;
  const { ok, failed, byVersion } = presentOutcomes(moment);
  const longest = 10 * Math.min(1, (state.outcomes.ok + state.outcomes.failed) / storyCalls);
  for (const id of splitService(state).hosts.filter((each) => !standIns.has(each))) {
    const { x: left, z } = resultsAt(places.get(id)!, 0.2, 0);
    const count = byVersion.get(state.hosts.get(id)!.version) ?? 0;
    const envelopes = Math.min(count, Math.max(1, Math.round((longest * count) / (ok + failed || 1))));

    for (let at = 0; at < envelopes; at++)
      picture.prop({
        id: `${id}/call-${at}`,
        x: left + 0.19 * at,
        z: z + 0.3 + 0.01 * at,
        body: 'envelope',
        role: 'sidecar',
        size: 0.9,
        node: id,
        shadow: false,
        moves: true,
      });
    picture.label({
      id: `${id}/calls`,
      at: { x: left + 0.8, y: 0, z: z + 1.1 },
      text: text('service-mesh.got.calls', { count }),
      role: 'text',
      ...words,
    });
  }
}

/** The faults that a proxy injects, if any. */
export function injectionAt({ state, text }: MeshMoment, proxy: string): string {
  const { faultAbort, faultDelay } = state.proxies.get(proxy)!.policy ?? {};
  const faults = [faultDelay?.share && `+${timeText(faultDelay.us, text)}`, faultAbort?.share && faultAbort.status]
    .filter(Boolean)
    .join(text.comma);
  return faults && text('service-mesh.proxy-injects', { faults });
}
