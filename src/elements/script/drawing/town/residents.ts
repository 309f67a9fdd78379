/** What each participant looks like and holds, in the page's language. */
import { memoized } from '../../../../models/kernel/memoized.ts';
import { assignmentsOf, holdingsAfter } from '../../../../models/script/holdings.ts';
import type { Assignment } from '../../../../models/script/holdings.ts';
import { excludes } from '../../../../models/script/path.ts';
import type { Note, Participant, Script, Tagged, Value } from '../../../../models/script/script.ts';
import { leadingRoles } from '../../../../models/script/values.ts';
import { isProxy, kindIn } from '../../../../models/system/reading/kinds.ts';
import type { BodyName } from '../../../../scene/bodies/body.ts';
import type { Content, Item } from '../../../../scene/kits/holdings/content.ts';
import type { SlotSpec } from '../../../../scene/kits/holdings/slot.ts';
import type { Role } from '../../../../scene/picture.ts';
import type { Translate } from '../../../../story/text/strings.ts';
import { plainValue, wordOf } from '../../value-words.ts';
import { moodTones, plainTone, tonesOf } from '../tones.ts';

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

/** An obvious name gives the body, unless the author has given a type. */
function lookIn({ participants }: Script, at: number): Look {
  const { kind, name } = participants[at]!;
  // Beside S1 or S2, S3 is a server.
  const isNumbered =
    /^\p{L}\d$/u.test(name) &&
    participants.filter((each) => each.name[0] === name[0] && /^.\d$/.test(each.name)).length > 1;
  if (kind !== 'participant' || isNumbered) return looks[kind];
  if (isProxy(name)) return /balancer|lb/i.test(name) ? ['balancer', 'turntable'] : ['broker', 'gate'];
  const named = kindIn(name, { called: false, calling: true });
  if (named === 'clients') return ['client', /user|customer|reader|visitor/i.test(name) ? 'person' : 'phone'];
  if (named === 'service') return /server/i.test(name) ? looks.participant : looks.entity;
  if (named === 'external') return ['external', 'cloud'];
  return looks[named === 'cache' ? 'collections' : (named ?? 'participant')];
}

const looksOf = memoized((script: Script) => script.participants.map((_, at) => lookIn(script, at)));

export const lookOf = (script: Script, at: number): Look => looksOf(script)[at]!;

export const isLeading = (role: string | undefined): boolean => leadingRoles.some((each) => each === role);

/** `status` and `role` are words after the name, and `network` is drawn on the ground. */
export const hasSlot = ({ kind }: Value): boolean => !/^(?:status|role|network)$/.test(kind);

/** The word after a name. A participant that is up, or not there, needs none. */
export function signOf(value: Value | undefined, text: Translate): string {
  if (!value) return '';
  const word = value.text === 'up' ? '' : wordOf(value.text, text);
  return [word, wordOf(value.tag, text)].filter(Boolean).join(' · ');
}

export function contentOf(script: Script, value: Value, text: Translate): Content {
  const itemOf = (part: Tagged, usual: string): Item => {
    const tone = tonesOf(script)({ ...part, name: value.name });
    const tagTone = part.mood ? moodTones[part.mood] : plainTone;
    return { text: part.text, tone: tone === plainTone ? usual : tone, tag: wordOf(part.tag, text), tagTone };
  };
  return {
    ...itemOf(value, 'idle'),
    name: value.kind === 'instances' ? wordOf(value.name, text) : value.name,
    text: plainValue(value, text),
    items: value.kind === 'list' ? value.items.map((item) => itemOf(item, 'follower')) : undefined,
    count: value.kind === 'count' ? [value.count, value.limit] : undefined,
  };
}

/** A value's text, or those of its items, without tags. */
export const textsOf = (value: Value): string[] =>
  (value.kind === 'list' ? value.items : [value]).map(({ text }) => text);

/** What a value was. Empty if the picture already shows that, as when it was empty or a list has only grown. */
export function pastOf(was: Value | undefined, now: Value, text: Translate, isOpening = false): string {
  if (!was?.text || was.text === now.text) return '';
  const before = textsOf(was);
  const after = textsOf(now);
  if (was.kind === 'list' && now.kind === 'list' && before.every((item, at) => item === after[at])) return '';
  const list = `[${before.map((item) => item || text('script.none')).join(', ')}]`;
  const hasSameLimit = was.kind === 'count' && now.kind === 'count' && was.limit === now.limit;
  const value = was.kind === 'list' ? list : hasSameLimit ? was.text.split(/ of /i)[0]! : plainValue(was, text);
  return text(isOpening ? 'script.at-first' : 'script.was', { value });
}

/** `Pod` for `Pod A` or `Pod 2`. Undefined for a name that is not numbered. */
export const stemOf = (name: string): string | undefined => /^(.+?)(?: [A-Z]| ?\d+)$/.exec(name)?.[1];

/** How many bodies stand for a number of instances. */
export const bodiesFor = (instances: number): number => (instances < 10 ? Math.min(instances, 3) : 5);

/** Everything that a participant will show, on any branch. */
export interface Resident {
  readonly participant: number;
  readonly name: string;
  /** Each with the names in the script that it shows. */
  readonly slots: readonly (SlotSpec & { readonly keys: readonly string[] })[];
  readonly roles: readonly string[];
  readonly statuses: readonly string[];
  /** Of its body at scale 1, in px, with the crown or the sign of a status that it will wear. */
  readonly height: number;
  readonly bodies: number;
  /** Others hold a list of the same name, so they line up. */
  readonly sharesList: boolean;
}

/** Bounds the work for a script with hundreds of blocks. A `was` from further back is shortened to fit. */
const mostBranches = 6;

/** The texts that `was` may have for a name. @param opens - Its opening value. */
function pastsOf(notes: readonly Note[], name: string, opens: Value | undefined, text: Translate): string[] {
  const uses = notes.flatMap(({ values, within }) =>
    values!.flatMap((value) => (value.name === name ? { value, branch: within.join() } : [])),
  );
  // Only these can come right before a value: the last one so far on each branch.
  const latest = new Map<string, Value>();
  const pasts = new Set<string>();
  for (const { value, branch } of uses) {
    for (const was of [...latest.values()].slice(-mostBranches)) pasts.add(pastOf(was, value, text));
    pasts.add(pastOf(opens, value, text, true));
    latest.delete(branch);
    latest.set(branch, value);
  }
  return [...pasts];
}

/** Names that are only set on different branches of a choice share a slot. Those on every branch come first. */
function slotNames({ rows }: Script, notes: readonly Note[]): string[][] {
  // One note stands for all those on its branch.
  const setting = (name: string): Note[] => [
    ...new Map(
      notes.flatMap((note) =>
        note.values!.some((value) => value.name === name) ? [[note.within.join(), note] as const] : [],
      ),
    ).values(),
  ];
  const areApart = (some: readonly Note[], others: readonly Note[]): boolean =>
    some.every((a) => others.every((b) => excludes(rows, a, b)));
  const groups: string[][] = [];
  for (const name of new Set(notes.flatMap(({ values }) => values!.filter(hasSlot).map((value) => value.name)))) {
    const group = groups.find((names) => names.every((each) => areApart(setting(each), setting(name))));
    if (group) group.push(name);
    else groups.push([name]);
  }
  const branchesOf = (names: string[]): number =>
    Math.min(
      2,
      new Set(names.flatMap(setting).flatMap(({ within }) => (within.length > 0 ? within[0] : [-1, -2]))).size,
    );
  return groups.sort((a, b) => branchesOf(b) - branchesOf(a));
}

const distinct = (contents: readonly Content[]): Content[] => [
  ...new Map(contents.map((each) => [`${each.name}=${each.text}`, each])).values(),
];

const isSharedList = ({ own, others }: SlotSpec): boolean =>
  [own, others].every((each) => each.some(({ items }) => items));

export function residentsOf(script: Script, names: readonly string[], text: Translate): Resident[] {
  const all = assignmentsOf(script).map((each) => ({
    ...each,
    stem: stemOf(each.value.name),
    content: contentOf(script, each.value, text),
  }));
  const opening = holdingsAfter(script, [], 0);
  return names.map((name, participant) => {
    const notes = script.rows.filter(
      (row): row is Note => row.kind === 'note' && row.from === participant && !!row.values,
    );
    const values = notes.flatMap((note) => note.values!);
    const signs = (kind: string): Value[] => values.filter((value) => value.kind === kind);
    const wearsSign = signs('role').some((value) => isLeading(value.text)) || signs('status').some(({ mood }) => mood);
    const slots = slotNames(script, notes).map((keys) => {
      // A participant's numbered names, such as `file 1` and `file 2`, get cards of one size.
      const stems = keys.flatMap((key) => stemOf(key) ?? []);
      const isAlike = ({ owner, value, stem }: (typeof all)[number]): boolean =>
        stem && value.kind === 'card' ? owner === participant && stems.includes(stem) : keys.includes(value.name);
      const isOwn = ({ owner, value }: Assignment): boolean => owner === participant && keys.includes(value.name);
      const contentsOf = (areOwn: boolean): Content[] =>
        all.flatMap((each) => (isAlike(each) && isOwn(each) === areOwn ? each.content : []));
      const pasts = keys.flatMap((key) =>
        pastsOf(
          notes,
          key,
          opening.find(({ owner, value }) => owner === participant && value.name === key)?.value,
          text,
        ),
      );
      return { keys, own: contentsOf(true), others: distinct(contentsOf(false)), pasts };
    });
    return {
      participant,
      name,
      // A shared list comes first, so that it lines up with the others.
      slots: [...slots.filter(isSharedList), ...slots.filter((slot) => !isSharedList(slot))],
      roles: signs('role').map((value) => signOf(value, text)),
      statuses: signs('status').map((value) => signOf(value, text)),
      height: (/shelf|tower/.test(lookOf(script, participant)[1]) ? 62 : 53) + (wearsSign ? 17 : 0),
      bodies: Math.max(1, ...values.map((value) => (value.kind === 'instances' ? bodiesFor(value.count) : 1))),
      sharesList: slots.some(isSharedList),
    };
  });
}
