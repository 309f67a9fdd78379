/** The body, colour and name of each role. All concepts, both painters, the legend and the table share this table. */
import type { BodyName } from './bodies/body.ts';
import type { GlyphName } from './glyphs.ts';
import type { Role } from './picture.ts';

export interface RoleLook {
  /** Colour tokens from `palette.ts`, for strokes and glyphs, lit faces, and text. */
  readonly line: string;
  readonly body: string;
  readonly text: string;
  /** The key of its name in the string table. */
  readonly word: string;
  /** The body of a node with this role. */
  readonly form: BodyName;
  /** Scales that body. */
  readonly size: number;
  /** Stands on the body, to show a rank. */
  readonly wears?: BodyName;
  /** Stands in front of the body, to show a state. `tone` is its colour token. */
  readonly badge?: { readonly body: BodyName; readonly tone: string };
  /** The body slumps and smokes. */
  readonly crossed: boolean;
  /** The name of its legend glyph in `glyphs.ts`. */
  readonly glyph: GlyphName;
  /** It has stopped, or is out of service. */
  readonly hollow: boolean;
}

function look(token: string, word: string, glyph: GlyphName, more: Partial<RoleLook> = {}): RoleLook {
  return {
    word,
    glyph,
    line: token,
    body: `${token}-body`,
    text: `${token}-text`,
    form: 'rack',
    size: 1,
    crossed: false,
    hollow: false,
    ...more,
  };
}

const marked = (tone: string, body: BodyName & GlyphName): RoleLook =>
  look(tone, 'role.server', body, { badge: { body, tone } });

const noEntry = { body: 'no-entry', tone: 'fail' } as const;

export const ROLES: { readonly [role in Role]: RoleLook } = {
  leader: look('leader', 'role.leader', 'crowned-rack', { wears: 'crown', size: 1.08 }),
  follower: look('follower', 'role.follower', 'rack'),
  candidate: look('replica', 'role.candidate', 'placard-rack', { wears: 'placard' }),
  learner: look('follower', 'role.learner', 'capped-rack', { form: 'short-rack', wears: 'mortarboard' }),
  crashed: look('idle', 'role.crashed', 'crashed-rack', {
    badge: { body: 'cross', tone: 'fail' },
    crossed: true,
    hollow: true,
  }),
  frozen: look('idle', 'role.frozen', 'frozen-rack', {
    wears: 'frost',
    badge: { body: 'snowflake', tone: 'client' },
    hollow: true,
  }),
  client: look('client', 'role.client', 'phone', { form: 'phone' }),
  'marked-gray': marked('idle', 'circle'),
  'marked-green': marked('ok', 'tick'),
  'marked-yellow': marked('leader', 'ellipsis'),
  'marked-red': marked('fail', 'alert'),
  'marked-purple': marked('replica', 'diamond'),
  server: look('follower', 'role.server', 'rack'),
  idle: look('idle', 'role.idle', 'round'),
  fail: look('fail', 'role.fail', 'round'),
  ok: look('ok', 'role.ok', 'round'),
  warn: look('warn', 'role.warn', 'round'),
  pending: look('leader', 'role.warn', 'round'),
  key: look('key', 'role.key', 'round', { text: 'text' }),
  text: look('text', 'role.text', 'round', { body: 'text', text: 'text' }),
  muted: look('muted', 'role.muted', 'round', { body: 'muted', text: 'muted' }),
  link: look('link', 'role.link', 'round', { body: 'link', text: 'muted' }),
  'owner-1': look('owner-1', 'role.owner', 'rack'),
  'owner-2': look('owner-2', 'role.owner', 'rack'),
  'owner-3': look('owner-3', 'role.owner', 'rack'),
  'owner-4': look('owner-4', 'role.owner', 'rack'),
  'owner-5': look('owner-5', 'role.owner', 'rack'),
  'owner-6': look('owner-6', 'role.owner', 'rack'),
  'owner-7': look('owner-7', 'role.owner', 'rack'),
  'owner-8': look('owner-8', 'role.owner', 'rack'),
  primary: look('follower', 'role.primary', 'drums', { form: 'drums', wears: 'crown' }),
  'acting-primary': look('follower', 'role.acting-primary', 'crowned-drums', { form: 'drums', wears: 'crown' }),
  replica: look('replica', 'role.replica', 'copy-drums', { form: 'copy-drums' }),
  balancer: look('replica', 'role.balancer', 'turntable', { form: 'turntable', size: 1.15 }),
  backend: look('follower', 'role.backend', 'rack'),
  draining: look('follower', 'role.draining', 'short-rack', { form: 'short-rack' }),
  // Running, but out of rotation: grey, without the cross of a crash.
  down: look('idle', 'role.down', 'stopped-rack', { badge: noEntry }),
  probe: look('ok', 'role.probe', 'plus'),
  service: look('client', 'role.service', 'orb', { form: 'orb' }),
  sidecar: look('leader', 'role.sidecar', 'ball', { form: 'ball', size: 0.8 }),
  'control-plane': look('leader', 'role.control-plane', 'tower', { form: 'tower' }),
  ejected: look('idle', 'role.ejected', 'stopped-orb', { form: 'orb', badge: noEntry, hollow: true }),
  cache: look('replica', 'role.cache', 'shelf', { form: 'shelf' }),
  database: look('follower', 'role.database', 'drums', { form: 'drums' }),
  queue: look('client', 'role.queue', 'conveyor', { form: 'conveyor' }),
  external: look('slate', 'role.external', 'cloud', { form: 'cloud' }),
  producer: look('client', 'role.producer', 'outbox', { form: 'outbox' }),
  broker: look('leader', 'role.broker', 'discs', { form: 'discs' }),
  'consumer-a': look('follower', 'role.consumer', 'inbox', { form: 'inbox' }),
  'consumer-b': look('replica', 'role.consumer', 'inbox', { form: 'diamond-inbox' }),
  'consumer-c': look('owner-4', 'role.consumer', 'inbox', { form: 'triangle-inbox' }),
  collector: look('leader', 'role.collector', 'funnel', { form: 'funnel', size: 1.15 }),
  log: look('follower', 'role.log', 'page'),
  metric: look('replica', 'role.metric', 'ball'),
  span: look('owner-4', 'role.span', 'bar'),
  'lamp-lit': look('ok', 'role.lamp-lit', 'lit-bulb', { form: 'bulb', badge: { body: 'tick', tone: 'ok' } }),
  'lamp-dark': look('slate', 'role.lamp-dark', 'dark-bulb', { form: 'bulb', hollow: true }),
  'lamp-neutral': look('slate', 'role.lamp-neutral', 'bulb', { form: 'bulb' }),
  'version-a': look('owner-2', 'role.version-a', 'record'),
  'version-b': look('owner-4', 'role.version-b', 'record'),
  ancestor: look('slate', 'role.ancestor', 'record'),
};

/** The `scale` that keeps a node at the size of its usual role while it has another, such as `crashed`. */
export const scaleAs = (usual: Role, role: Role): number => ROLES[usual].size / ROLES[role].size;
