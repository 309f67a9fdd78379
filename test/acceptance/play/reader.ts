/** A reader who starts at the end of an introduction, and watches each action for five seconds. */
import type { ActionArguments } from '../../../src/models/kernel/model.ts';
import { choosePicture } from '../../../src/story/picture/choose-picture.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { opened, play, press } from './experiments.ts';
import { wholeOf } from '../../../src/story/text/status.ts';

export async function readerOf(slug: string, attributes = '') {
  const session = await opened(slug, attributes);
  const { concept, figure, descriptions } = session;
  if (figure.span && figure.span.endMs < Infinity) session.playhead.advance(figure.span.endMs - 0.001);
  else play(session, 14);

  function act(action: string, target?: string, given?: ActionArguments): void {
    const own = concept.actions.find((each) => each.action === action)?.controlArgs?.(session.state, target);
    assert.ok(press(session, { action, ...(target && { target }), args: { ...own, ...given } }).ok, action);
    play(session, 5);
  }

  const picture = () => pictureOf(concept, session.moment);
  const inspect = (id: string) => descriptions.inspect!(session.moment, 'node', id)!;
  return {
    session,
    act,
    picture,
    set: (name: string, value: string | number) => act('set', undefined, { name, value }),
    wait: (seconds: number) => play(session, seconds),
    pictureName: () => choosePicture(concept, session.moment).name,
    label: (id: string) => picture().labels.find((each) => each.id === id)?.text ?? '',
    fact: (label: string) => concept.facts(session.moment).find((each) => each.label === label)?.value ?? '',
    sentence: () => wholeOf(concept.sentence(session.moment)),
    offers: (id: string) => inspect(id).actions,
    title: (id: string) => inspect(id).title,
    field: (id: string, label: string) => inspect(id).fields.find((each) => each.label === label)?.value,
  };
}
