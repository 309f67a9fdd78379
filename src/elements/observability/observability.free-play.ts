/** The requests and the picture that show a reader what their action has done to the signals. */
import type { Action } from '../../models/kernel/model.ts';
import { collectorId } from '../../models/observability/state.ts';
import { fullerPicture } from '../../story/picture/fuller-picture.ts';
import { hasTried } from '../../story/reader-actions.ts';
import type { ObservingMoment } from './observability.types.ts';
import { pictures } from './pictures/index.ts';

export function freePlay(moment: ObservingMoment): readonly Action[] {
  const { config, recording } = moment.state;
  if (config.requestRate > 0 || recording.length > 0 || hasTried(moment, 'requestRate')) return [];
  return [{ action: 'set', args: { name: 'requestRate', value: 8 } }];
}

const needs = { [collectorId]: 'collector', partition: 'collector' };

export const freePicture = (moment: ObservingMoment): string | undefined => fullerPicture(moment, { pictures, needs });
