import type { ScriptState } from '../../models/script/model.ts';
import type { Moment } from '../../story/concept.ts';

export type ScriptMoment = Moment<ScriptState>;
