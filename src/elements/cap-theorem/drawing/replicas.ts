/** The replicas, each with its value. */
import { hasCuts } from '../../../models/kernel/network-state.ts';
import { copiesOf } from '../../../models/cap-theorem/readouts.ts';
import type { CopyView } from '../../../models/cap-theorem/readouts.ts';
import { keyShown } from '../../../models/cap-theorem/service.ts';
import type { Replica } from '../../../models/cap-theorem/state.ts';
import { cardFor } from '../../../scene/kits/value-card.ts';
import type { NodeMark, PictureBuilder } from '../../../scene/picture.ts';
import { cargoOf } from '../../../story/picture/bodies.ts';
import { keyName, valueName } from '../../../story/text/node-names.ts';
import type { CapMoment } from '../cap-theorem.types.ts';
import { placeOf } from './layout.ts';
import type { Layout } from './layout.ts';
import { reachedBy } from './reach.ts';
import { stockOf, valueOf } from './stock.ts';

/** Smaller replicas have their value as text, because it would not fit on a card. */
const CARDS_FROM = 1;

export function roleOf({ up, frozen }: Replica): 'crashed' | 'frozen' | 'replica' {
  return !up ? 'crashed' : frozen ? 'frozen' : 'replica';
}

/** `x=2`, or `x=2 | 3` for siblings. */
export function copyWords(
  { text, name }: Pick<CapMoment, 'text' | 'name'>,
  key: string,
  copy: CopyView | undefined,
): string {
  if (copy === undefined || copy.versions.length === 0) return text('cap-theorem.empty');
  return `${keyName(name, key)}=${valueName(name, valueOf(copy.versions))}`;
}

/** Draws the card in front of a replica, if it needs one, and returns the rest of its value as fields of its mark. */
function drawValue(moment: CapMoment, layout: Layout, id: string, copy: CopyView | undefined, picture: PictureBuilder) {
  const key = keyShown(moment.state);
  const value = valueOf(copy?.versions ?? []);
  const {
    card: text,
    body = cardFor([text]),
    bare,
  } = layout.wording(valueName(moment.name, value), keyName(moment.name, key), copyWords(moment, key, copy));
  // A callout already says that it is behind.
  // Without a partition, CP gives no stale answer, so a replica that a write has yet to reach is not stale.
  const isBehind = copy?.old && (moment.state.corner !== 'cp' || hasCuts(moment.state));
  const stale = isBehind && !layout.cause && !layout.isCrowded && { badge: moment.text('cap-theorem.old') };
  if (!copy?.versions[0] || layout.scale < CARDS_FROM) return { ...stale, ...bare };
  const card = { body, text, role: copy.old ? 'fail' : 'replica' } as const;
  const item = cargoOf(moment, 'item');
  if (!item) return { ...stale, carries: card };
  const { x, z } = placeOf(layout, id);
  // A card would only repeat what one item or its outline says.
  if (value !== '0' && value !== '1')
    picture.prop({ id: `${id}/value`, node: id, ...card, x, z: z + 1.4 * layout.scale });
  // The author's item stands on a replica while its value is not zero, and its outline after that.
  const isEmpty = copy.versions.every((version) => Number(version.value) === 0);
  return { carries: stockOf(item, isEmpty) };
}

export function drawReplicas(moment: CapMoment, layout: Layout, picture: PictureBuilder): void {
  const { state, text, name, selected } = moment;
  const key = keyShown(state);
  const copies = copiesOf(state).filter((copy) => copy.key === key);
  for (const replica of state.replicas.values()) {
    const { id } = replica;
    const copy = copies.find(({ node }) => node === id);
    const role = roleOf(replica);
    const value: Partial<NodeMark> =
      role === 'replica' ? drawValue(moment, layout, id, copy, picture) : { caption: text(`role.${role}`) };
    picture.node({
      id,
      role,
      ...placeOf(layout, id),
      inlay: name(id),
      body: state.replicas.size === 1 || cargoOf(moment, 'item') ? 'drums' : 'copy-drums',
      kinds: ['replica'],
      ...(layout.namedAbove?.includes(id) && { nameSide: 'above' }),
      scale: layout.scale,
      ...value,
      caption: [value.caption, role === 'replica' && layout.noteOf?.(id)].filter(Boolean).join(' · '),
      spoken: [
        text('cap-theorem.spoken-copy', {
          copy: copyWords(moment, key, copy),
          reached: reachedBy(state, id).filter(Boolean).length,
          copies: state.replicas.size,
        }),
        ...(layout.spokenOf?.(id) ?? []),
      ].join(text.comma),
      ...(selected === id && { selected: true }),
    });
  }
}
