/** The body of each participant, from its type or its name. */
import { memoized } from '../../../models/kernel/memoized.ts';
import type { Participant, Script } from '../../../models/script/script.ts';
import { isProxy, kindIn } from '../../../models/system/reading/kinds.ts';
import type { BodyName } from '../../../scene/bodies/body.ts';
import type { Role } from '../../../scene/picture.ts';

type Look = readonly [Role, BodyName];

const looks: Readonly<Record<Participant['kind'], Look>> = {
  participant: ['server', 'rack'],
  actor: ['client', 'person'],
  boundary: ['server', 'gate'],
  control: ['server', 'tower'],
  entity: ['service', 'orb'],
  database: ['database', 'drums'],
  collections: ['cache', 'shelf'],
  queue: ['queue', 'conveyor'],
};

/** Whether a name is one of a series, such as S1, S2 and S3. There, S3 is a server and not the storage service. */
function isInSeries(name: string, participants: readonly Participant[]): boolean {
  if (!/^\p{L}\d$/u.test(name)) return false;
  return participants.filter((each) => each.name[0] === name[0] && /^.\d$/.test(each.name)).length > 1;
}

function lookOfName(name: string): Look {
  if (isProxy(name)) return /balancer|lb/i.test(name) ? ['balancer', 'turntable'] : ['broker', 'gate'];

  const kind = kindIn(name, { called: false, calling: true });
  if (kind === 'clients') return ['client', /user|customer|reader|visitor/i.test(name) ? 'person' : 'phone'];
  if (kind === 'service') return /server/i.test(name) ? looks.participant : looks.entity;
  if (kind === 'external') return ['external', 'cloud'];
  if (kind === 'cache') return looks.collections;
  return looks[kind ?? 'participant'];
}

/** An obvious name gives the body, unless the author has given a type. */
const looksOf = memoized(({ participants }: Script) =>
  participants.map(({ kind, name }) =>
    kind === 'participant' && !isInSeries(name, participants) ? lookOfName(name) : looks[kind],
  ),
);

export const lookOf = (script: Script, at: number): Look => looksOf(script)[at]!;
