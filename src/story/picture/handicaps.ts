/** A slow node and a wrong clock look like any other, so they get a label once a reader is experimenting. */
import type { PictureBuilder } from '../../scene/picture.ts';
import type { Moment } from '../concept.ts';

type Slug = 'cap-theorem' | 'replication' | 'network-partition';

interface Networked {
  readonly network: { readonly slow: ReadonlyMap<string, number> };
}

export function drawHandicaps<Own extends Slug>(
  slug: Own,
  moment: Pick<Moment<Networked, `${NoInfer<Own>}.handicap.${'slow' | 'clock'}`>, 'state' | 'text' | 'readerActions'>,
  picture: PictureBuilder,
  skewUsOf: (id: string) => number | undefined,
): void {
  const { state, text, readerActions } = moment;
  if (!readerActions?.some(({ action }) => action === 'slow' || action === 'skew')) return;

  for (const { id, x, z } of picture.picture().nodes) {
    const factor = state.network.slow.get(id) ?? 1;
    const ms = Math.round((skewUsOf(id) ?? 0) / 1000);
    const words = [
      factor > 1 && text(`${slug}.handicap.slow`, { factor }),
      ms !== 0 && text(`${slug}.handicap.clock`, { sign: ms > 0 ? '+' : '−', ms: Math.abs(ms) }),
    ].filter(Boolean);
    if (words.length === 0) continue;

    const look = { role: 'warn', side: 'above', priority: 'fact', ground: 'pill', small: true } as const;
    picture.label({ id: `${id}/handicap`, node: id, at: { x, y: 0, z }, text: words.join(' · '), ...look });
  }
}
