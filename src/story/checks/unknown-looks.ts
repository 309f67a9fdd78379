/** Finds camera targets that are not in the picture. Loaded only if the author sets any. */
import type { Concept, Moment } from '../concept.ts';
import { message } from '../text/message.ts';
import { PictureBuilder } from '../../scene/picture.ts';
import { excerpt } from '../../models/kernel/grammar.ts';
import type { Naming, WrittenLook } from '../picture/camera-focus.ts';
import type { Phrase } from '../text/strings.ts';
import { nearest } from './nearest.ts';
import { checkMessage } from './check-message.ts';
import { bodyChooser } from '../picture/bodies.ts';
import type { Pictured } from '../picture/choose-picture.ts';
import { drawMarks } from '../picture/picture-of.ts';
import { idsNamed } from '../picture/subjects.ts';
import { momentOf } from '../moment.ts';
import type { Viewing } from '../moment.ts';
import { namingOf } from '../naming.ts';
import { startRun } from '../story.ts';
import type { Story } from '../story.ts';
import { runWhenIdle } from '../run/slices.ts';

export interface UnknownLook {
  readonly look: WrittenLook;
  readonly phrase: Phrase;
}

const mostNames = 40;

type Draw<State> = Pictured<State> & Pick<Concept<object, State>, 'drawLive' | 'nodes'>;

/** Messages for names that match nothing in the picture at a given moment. */
export function unknownIn<State>(
  { look, attribute }: WrittenLook,
  moment: Moment<State>,
  concept: Draw<State>,
  naming: Naming,
): readonly Phrase[] {
  const builder = new PictureBuilder();
  // A picture may draw a node only if the author gave it a body.
  const chosenBody = bodyChooser(concept, moment);
  drawMarks(concept, chosenBody ? { ...moment, chosenBody } : moment, builder);
  const picture = builder.picture();
  return idsNamed(look, picture, naming).unknown.map((name) => {
    const unknown = checkMessage('markup.unknown-look', { attribute, value: excerpt(look), name: excerpt(name) });
    const names = [...new Set(picture.nodes.map(({ id }) => id))].slice(0, mostNames).join(', ');
    const why = attribute === 'data-ds-point' ? checkMessage('markup.choices', { why: unknown, names }) : unknown;
    const ids = concept.nodes(moment.state);
    // `n9` is equally close to every node id.
    const other = name.length > 2 ? nearest(name, [...ids, ...ids.map((id) => naming.nameOf(id))]) : undefined;
    return other === undefined ? why : message('error.did-you-mean', { why, other });
  });
}

/** Checks every `look` of a story, on a hidden run. */
export async function unknownLooks<Config extends object, State>(
  looks: readonly WrittenLook[],
  story: Story<Config, State>,
  { endMs, ...viewing }: Viewing & { readonly endMs: number },
  goesOn: () => boolean,
): Promise<readonly UnknownLook[]> {
  const run = startRun(story);
  const found: UnknownLook[] = [];
  for (const look of looks.filter(({ timeMs }) => timeMs <= endMs).sort((a, b) => a.timeMs - b.timeMs)) {
    if (!(await runWhenIdle(run, look.timeMs, goesOn))) break;
    const moment = momentOf(story, run, { ...viewing, step: look.step });
    found.push(...unknownIn(look, moment, story.concept, namingOf(story, moment)).map((phrase) => ({ look, phrase })));
  }
  return found;
}
