/** Loads the playful bodies for a picture that needs them. Until they arrive, painters draw the sober ones. */
import { hasBody } from '../../../scene/bodies/body.ts';
import { isPlayful } from '../../../scene/bodies/names.ts';
import type { Picture } from '../../../scene/picture.ts';
import type { Moment } from '../../../story/concept.ts';
import { cargoKinds, cargoOf } from '../../../story/picture/bodies.ts';

const isMissing = (body: string | undefined): boolean => body !== undefined && isPlayful(body) && !hasBody(body);

/** Cargo counts before any is in flight, so that the first message already has its body. */
export const lacksBodies = (picture: Picture, moment: Pick<Moment<unknown>, 'settings'>): boolean =>
  cargoKinds.some((kind) => isMissing(cargoOf(moment, kind))) ||
  picture.nodes.some(({ carries }) => isMissing(carries?.body)) ||
  [picture.nodes, picture.solids, picture.packets].some((marks) => marks.some(({ body }) => isMissing(body)));

export const importBodies = (): Promise<unknown> => import('../../../scene/bodies/playful.ts');
