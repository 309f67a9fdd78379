/** Draws the shop: the building, its machine with plug and socket, and the customers. Loaded only with `shop`. */
import { isOpen, ORDER_US } from '../../../models/overview/shop.ts';
import type { Customer, Shop } from '../../../models/overview/shop.ts';
import { sin } from '../../../scene/bodies/parts.ts';
import { block } from '../../../scene/shapes.ts';
import { smooth } from '../../../scene/palette.ts';
import type { PictureBuilder } from '../../../scene/picture.ts';
import { otherGoods } from '../../../story/picture/bodies.ts';
import { on, TURN } from './islands.ts';
import type { Place } from './islands.ts';
import type { OverviewMoment } from '../overview.types.ts';
import { building, customers, plainBuilding, power, roofMug, servedWith, steam } from './shop-bodies.ts';

/** Where customers stand, from the back of the line past the window to the way out. Each order moves them one on. */
const spots = [
  [-3.7, 2.2],
  [-3, 1.6],
  [-2, 1.6],
  [-1, 1.5],
  [0.15, 2],
  [0.5, 3.1],
] as const;
/** The spot at the window. */
const WINDOW = 3;

export function drawShop(moment: OverviewMoment, picture: PictureBuilder, shop: Shop, place: Place): void {
  const { nowUs, text, name, selected } = moment;
  const { id, up, frozen } = shop;
  const { scale } = place;
  const goods = otherGoods(moment);
  const open = isOpen(shop);
  picture.island({
    id: `${id}/ground`,
    outline: block(on(place, 0, -0.15), 7.4 * scale, 6.5 * scale, -TURN),
    cliff: 2.6,
  });
  const house = { ...on(place, -0.3, -1.15), size: scale };
  picture.prop({
    id: `${id}/building`,
    body: goods && open ? plainBuilding : building,
    ...house,
    role: open ? 'client' : 'crashed',
    amount: Number(open),
  });
  const sign = goods && ({ body: goods, size: 2.6 * scale, role: 'leader' } as const);
  picture.prop({ id: `${id}/mug`, body: roofMug, ...house, y: 2.7 * scale, role: 'link', shadow: false, ...sign });
  if (open)
    picture.paint({
      form: 'glow',
      id: `${id}/light`,
      tone: 'leader',
      at: on(place, -0.9, 0.7),
      radius: 1.9 * scale,
      opacity: 1.6,
    });
  if (open && !goods)
    picture.prop({
      id: `${id}/steam`,
      body: steam,
      ...house,
      y: 5.3 * scale,
      role: 'link',
      tone: 'idle',
      amount: (nowUs / ORDER_US) % 1,
      shadow: false,
    });
  const machine = on(place, 2.75, -0.6);
  picture.node({
    id,
    ...machine,
    role: up ? (frozen ? 'frozen' : 'server') : 'crashed',
    body: 'rack',
    scale: 1.3 * scale,
    inlay: '',
    caption: '',
    word: text('role.server'),
    spoken: `${name(id)}${text.comma}${text(`overview.standing.${up ? (frozen ? 'frozen' : 'up') : 'down'}`)}`,
    selected: selected === id,
  });
  picture.prop({
    id: `${id}/power`,
    body: power,
    x: machine.x - 0.95 * scale,
    z: machine.z + 2.6 * scale,
    size: scale,
    role: 'link',
    amount: Number(!up),
    shadow: false,
  });
  for (const customer of shop.customers) drawCustomer(moment, picture, shop, place, customer);
}

function drawCustomer(
  moment: OverviewMoment,
  picture: PictureBuilder,
  shop: Shop,
  place: Place,
  { number, outcome }: Customer,
): void {
  const orders = shop.served + shop.turnedAway;
  // The first customers are already in line when the run starts.
  const step = orders === 0 ? 1 : smooth(0.1, 0.8, (moment.nowUs - shop.orderedUs) / ORDER_US);
  const next = WINDOW + 1 + orders - number;
  const from = spots[next - 1]!;
  const to = spots[next]!;
  const presence = next === 1 ? smooth(0, 0.2, step) : next === spots.length - 1 ? 1 - smooth(0.35, 0.5, step) : 1;
  if (presence < 0.4) return;
  const at = on(place, from[0] + (to[0] - from[0]) * step, from[1] + (to[1] - from[1]) * step);
  const goods = outcome === 'served' && otherGoods(moment);
  const size = place.scale * presence;
  picture.prop({
    id: `customer-${number}`,
    body: goods ? servedWith(goods) : customers[outcome],
    ...at,
    y: 0.07 * Math.abs(sin(540 * step)),
    size,
    role: outcome === 'turned-away' ? 'crashed' : 'client',
    amount: (number % 3) / 2,
    shadow: true,
    moves: true,
  });
}
