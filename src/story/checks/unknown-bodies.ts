/** Finds the bodies, and the kinds of cargo, that do not exist. */
import { excerpt } from '../../models/kernel/grammar.ts';
import { cargoNames, machineNames } from '../../scene/bodies/names.ts';
import { cargoKinds, choicesIn } from '../picture/bodies.ts';
import { message } from '../text/message.ts';
import { meantBy } from '../text/node-names.ts';
import type { Phrase } from '../text/strings.ts';
import { checkMessage } from './check-message.ts';
import { nearest } from './nearest.ts';

/** Bodies are named for what they look like, but authors often think of what they stand for. */
const standsFor = new Map(
  Object.entries({
    rack: 'server machine computer',
    drums: 'database db',
    person: 'customer user people human',
    phone: 'client mobile',
    shop: 'store',
    orb: 'service',
    turntable: 'balancer',
    shelf: 'cache',
    discs: 'broker queue',
    gate: 'proxy gateway',
    mug: 'cup',
    coin: 'money payment',
    envelope: 'message letter',
    response: 'answer reply',
  }).flatMap(([body, words]) => words.split(' ').map((word) => [word, body] as const)),
);

function unknown(id: 'body' | 'cargo-kind', attribute: string, name: string, known: readonly string[]): Phrase[] {
  const word = meantBy(name);
  if (known.includes(word)) return [];
  const why = checkMessage(`markup.unknown-${id}`, { attribute, name: excerpt(name), names: known.join(', ') });
  const described = [...standsFor].filter(([, body]) => known.includes(body)).map(([each]) => each);
  const near = nearest(name, [...known, ...described]);
  const other = standsFor.get(near ?? '') ?? near;
  return [other === undefined ? why : message('error.did-you-mean', { why, other })];
}

/** @param place - Where the body is written, such as an attribute's name. */
export const unknownBody = (place: string, body: string): Phrase[] => unknown('body', place, body, machineNames);

/** An empty item keeps a default. */
const filled = (list: string) => choicesIn(list).filter(([key, body]) => key !== '' || body !== '');

export const unknownBodies = (bodies: string, cargo: string): Phrase[] => [
  ...filled(bodies).flatMap(([, body]) => unknownBody('bodies', body)),
  ...filled(cargo).flatMap(([kind, body]) => [
    ...(kind === '' ? [] : unknown('cargo-kind', 'cargo', kind, cargoKinds)),
    ...unknown('body', 'cargo', body, cargoNames),
  ]),
];
