/** A quantity that is both in a figure's picture and among its readouts has the same value in both. */
import { readouts } from '../../../../src/elements/system/system.words.ts';
import type { SystemMoment } from '../../../../src/elements/system/system.types.ts';
import type { Picture } from '../../../../src/scene/picture.ts';
import { pictureOf } from '../../../../src/story/picture/picture-of.ts';
import { numberOf } from '../../../../src/story/text/number-text.ts';
import { concept } from '../../../../src/elements/system/system.concept.ts';

/** Each quantity, with its value in the picture, if any, and as the readouts and the chart write it. */
function* quantitiesIn({ labels, nodes, paints }: Picture, moment: SystemMoment) {
  const read = readouts(moment);
  const { config } = moment.state;
  const label = (id: string, pattern = /.+/) => labels.find((each) => each.id === id)?.text.match(pattern)?.[0];
  const rate = (value?: number | null): string => `${numberOf(value ?? 0, 'per-second', 'en')}/s`;
  const count = (value?: number | null): string => numberOf(value ?? 0, 'count', 'en');
  const share = (value?: number | null): string => numberOf(value ?? 0, 'share', 'en');
  for (const { id } of config.links) yield ['calls', label(`route/${id}/count`), rate(read.calls[id])];
  const [entry, other] = config.links.filter(({ from }) => config.nodes[from]!.kind === 'clients');
  if (entry && !other) {
    yield ['offered', label(`route/${entry.id}/count`), rate(read.offered)];
    const failing = label(`route/${entry.id}/errors`);
    if (entry.retries === 0) yield ['success', failing && share(1 - parseFloat(failing) / 100), share(read.success)];
  }
  for (const { id, caption } of nodes) {
    const busy = /[\d.]+%/.exec(caption)?.[0];
    yield ['utilisation', busy, share(read.utilisation[id])];
    const cells = paints.filter((paint) => paint.id.startsWith(`${id}/worker-`) && /\d$/.test(paint.id));
    const filled = cells.filter(({ tone }) => tone !== 'lane');
    yield ['cells', busy && count(filled.length), count(cells.length * read.utilisation[id]!)];
    yield ['waiting', label(`at/${id}/waiting`, /[\d,]+(?= waiting)/), count(read.waiting[id])];
    yield ['duplicates', label(`at/${id}/waiting`, /^\d+(?= duplicates)/), count(read.duplicateFetches[id])];
  }
}

export const disagreements = (moment: SystemMoment): string[] =>
  [...quantitiesIn(pictureOf(concept, moment as never), moment)].flatMap(([quantity, drawn, read]) =>
    drawn === undefined || drawn === read ? [] : `${quantity} is ${drawn} in the picture, but ${read} as a readout`,
  );
