/** The ground of a shot, in layers that a painter can cache separately. */
import type { Camera } from '../camera.ts';
import { isSame } from '../is-same.ts';
import { colour } from '../palette.ts';
import type { WallMark } from '../picture.ts';
import { LINK } from '../shapes.ts';
import { dashesOf } from '../solid-shapes.ts';
import type { Shot } from '../view.ts';
import { carve } from './carve.ts';
import { bandOf, facesOf, fill, pavingOf, sideOf } from './faces.ts';
import type { Face } from './faces.ts';
import { causeway } from './outlines.ts';
import { stretchesOf } from './roads.ts';

export interface Layer {
  readonly id: string;
  /** Everything that its faces depend on. */
  readonly inputs: unknown;
  readonly faces: () => readonly Face[];
}

/** The thickness of a road, which shows where it bridges a gap. */
const DECK = 0.12;

/** The last result of `facesOf`. Two layers need it, and a camera that only zooms or pans does not change it. */
let last: { readonly inputs: Parameters<typeof facesOf>; readonly faces: ReturnType<typeof facesOf> } | undefined;

const seamOf = ({ points, state }: WallMark) =>
  state === 'healed'
    ? dashesOf(
        points.map((at) => ({ ...at, y: 0 })),
        0.2,
        0.14,
      )
    : [];

export function layersOf({ picture, aside, colours }: Shot, { pose }: Camera): Layer[] {
  const { islands, walls, plate } = picture;
  const view = { colours, azimuth: 3 * Math.round(pose.azimuth / 3), front: Math.round(plate.depth * 2) / 4 };
  const inputs: Parameters<typeof facesOf> = [islands, walls, view];
  const land = (): ReturnType<typeof facesOf> =>
    (last = last && isSame(last.inputs, inputs) ? last : { inputs, faces: facesOf(...inputs) }).faces;
  const roads = [...(aside?.picture.links ?? []), ...picture.links].flatMap((link) => {
    const { road = LINK.road } = link;
    return road > 0 ? stretchesOf(link, walls).map(([from, to]) => bandOf(from, to, road)) : [];
  });
  const seams = (): Face => {
    const dashes = walls.flatMap(seamOf).map((dash) => ({ outline: causeway(dash, 0.06), cuts: true }));
    const { strips } = carve(dashes.length > 0 ? [...islands, ...dashes] : [], (isInside, isCut) => isInside && isCut);
    return fill(strips, colour(colours, 'link'));
  };
  const decks = (): Face => ({
    strips: roads.flatMap((road) => {
      const corners = [road[0]![0], road[1]![0], road[1]![1], road[0]![1]];
      return corners.map((to, i) =>
        (([a, b]) => sideOf(a!, b!, DECK))([corners.at(i - 1)!, to].sort((a, b) => a.x - b.x)),
      );
    }),
    colour: colour(colours, 'plate-side'),
    opacity: 1,
  });
  return [
    { id: 'cliffs', inputs, faces: () => land()[0] },
    { id: 'bridges', inputs: roads, faces: () => [decks()] },
    { id: 'tops', inputs, faces: () => [...land()[1], seams()] },
    { id: 'roads', inputs: roads, faces: () => [fill(roads, pavingOf(colours, 'grid'))] },
  ];
}
