import { assert } from '../../../test/assert.ts';
import { PictureBuilder } from '../../scene/picture.ts';
import { idsNamed, subjectsIn, subjectsOf } from './subjects.ts';
import { focusOf, topicsOf } from './topic.ts';
import type { CameraFocusInput } from './camera-focus.ts';
import { onlyNodes } from '../text/names.ts';

const servers = [
  { id: 'n1', name: 'S1', role: 'Leader' },
  { id: 'n2', name: 'S2', role: 'Follower' },
  { id: 'n3', name: 'S3', role: 'Follower' },
  { id: 'n4', name: 'S4', role: 'Follower' },
  { id: 'n5', name: 'S5', role: 'Follower' },
];
const ring = ['A', 'B', 'C', 'D'].map((name, at) => ({ id: `s${at + 1}`, name, role: 'Server' }));

describe('subjectsIn', () => {
  it('finds nodes by name or id', () => {
    assert.deepEqual(subjectsIn('S2 asks S4 for its vote.', servers), ['n2', 'n4']);
    assert.deepEqual(subjectsIn('The red line cuts n1 off.', servers), ['n1']);
  });

  it('matches word-like names case-insensitively, but not ids', () => {
    const shop = ['users', 'api', 'redis', 'postgres', 'db'].map((name) => ({ id: name, name, role: 'Service' }));
    assert.deepEqual(subjectsIn('Redis is empty. The API waits.', shop), ['api', 'redis']);
    assert.deepEqual(subjectsIn('S2 asks N4 for its vote.', servers), ['n2'], 'ids are written as they are');
  });

  it('matches a role only if exactly one node has it', () => {
    assert.deepEqual(subjectsIn('The leader has crashed.', servers), ['n1']);
    assert.deepEqual(subjectsIn('A follower times out.', servers), []);
  });

  it('ignores prefixes of longer words, and articles', () => {
    assert.deepEqual(subjectsIn('S10 is elsewhere; leadership moves.', servers), []);
    assert.deepEqual(subjectsIn('A server joins. A key moves to C.', ring), ['s3']);
    assert.deepEqual(subjectsIn('Server A takes over.', ring), ['s1']);
    assert.deepEqual(subjectsIn('\n One circle\n A hash is a number.', ring), [], 'under a heading');
  });

  it('prefers the longest matching role or caption', () => {
    const two = servers.map((node, at) => (at === 3 ? { ...node, role: 'Leader', caption: 'Old leader' } : node));
    assert.deepEqual(subjectsIn('The old leader steps down.', two), ['n4']);
    assert.deepEqual(subjectsIn('The leader goes on.', two), ['n1']);
  });

  it('returns nothing if most nodes are named', () => {
    assert.deepEqual(subjectsIn('S1, S2 and S3 go on; S4 and S5 wait.', servers), []);
  });

  it('works in scripts without spaces', () => {
    const nodes = servers.map((node) => ({ ...node, role: node.role === 'Leader' ? '领导者' : '跟随者' }));
    assert.deepEqual(subjectsIn('领导者崩溃了。', nodes), ['n1']);
  });
});

describe('resolving an author’s targets', () => {
  const picture = new PictureBuilder();
  for (const [at, role] of (['leader', 'follower', 'crashed'] as const).entries())
    picture.node({ id: `n${at + 1}`, role, x: at, z: 0, inlay: '', caption: '', spoken: '' });
  picture.link({ id: 'n1-n2', from: { x: 0, z: 0 }, to: { x: 1, z: 0 }, state: 'live', role: 'leader' });
  picture.prop({ id: 'n1/1', entry: 'n1:1', body: 'record', x: 0, z: 1, role: 'leader' });
  const naming = {
    text: ((key: string) => (key === 'role.leader' ? 'Anführer' : key)) as never,
    nameOf: onlyNodes(),
    idOf: (name: string) => (name === 'Oslo' ? 'n2' : name),
  };
  const named = (look: string) => idsNamed(look, picture.picture(), naming);

  it('finds nodes by id, name or role, links in either direction, and log entries', () => {
    assert.deepEqual(named('n1, Oslo').ids, ['n1', 'n2']);
    assert.deepEqual(named('leader').ids, ['n1']);
    assert.deepEqual(named('anführer').ids, ['n1']);
    assert.deepEqual(named('n2-n1').ids, ['n1-n2']);
    assert.deepEqual(named('n1:1').ids, ['n1:1']);
    assert.deepEqual(named(''), { ids: [], unknown: [] });
  });

  it('adds the nodes that a milestone’s sentence names', () => {
    assert.deepEqual(subjectsOf([{ ids: ['n1'], text: 'n2 lags.', happened: true }], picture.picture(), naming), [
      'n1',
      'n2',
    ]);
  });

  it('reports unknown names, but not a role that is currently vacant', () => {
    assert.deepEqual(named('n9, n1'), { ids: ['n1'], unknown: ['n9'] });
    assert.deepEqual(named('candidate'), { ids: [], unknown: [] });
  });
});

describe('the camera’s subject', () => {
  const caption = { fromMs: 100, untilMs: 200, text: 'S2 asks.' };
  const momentWith = (
    now: Partial<CameraFocusInput>,
    looks: Partial<CameraFocusInput['looks']> = {},
  ): CameraFocusInput => ({
    nowMs: 150,
    pace: 25,
    still: false,
    selection: null,
    caption,
    captionedMs: 100,
    sentence: () => 'S4 lags.',
    events: () => [],
    isMilestone: () => true,
    ...now,
    looks: { asked: null, done: null, step: null, timed: null, ...looks },
  });

  const focusInput = (...given: Parameters<typeof momentWith>) => topicsOf(momentWith(...given));

  it('is shown cropped only for an author’s `look`, and not after the reader acts', () => {
    const builder = new PictureBuilder();
    builder.node({ id: 'n2', x: 0, z: 0, role: 'follower', inlay: '', caption: '', spoken: '' });
    const naming = {
      text: ((key: string) => key) as never,
      nameOf: onlyNodes(() => 'S2'),
      idOf: (name: string) => name,
    };
    const crops = (...given: Parameters<typeof momentWith>): boolean => {
      const focus = focusOf(momentWith(...given), builder.picture(), naming);
      assert.deepEqual(focus.subjects, ['n2']);
      return focus.crops;
    };
    const look = { ...caption, look: 'n2' };
    assert.ok(crops({ caption: look }));
    assert.ok(crops({}, { step: { look: 'n2' } }));
    assert.ok(!crops({}), 'a name in a caption');
    assert.ok(!crops({ selection: { kind: 'node', id: 'n2' } }), 'a selection');
    assert.ok(!crops({ caption: { ...look, builtIn: true } }), 'a built-in scenario');
    assert.ok(!crops({ caption: look, fits: true }), 'camera="fit"');
    assert.ok(!crops({ caption: look }, { done: { atMs: 10, ids: ['n1'] } }), 'after a crash by the reader');
  });

  it('comes from the most recent caption or look command', () => {
    assert.deepEqual(focusInput({}), [caption, {}]);
    assert.deepEqual(focusInput({}, { asked: { atMs: 150, look: 'n3' } }), [{ look: 'n3' }]);
    assert.deepEqual(focusInput({}, { asked: { atMs: 50, look: 'n3' } }), [caption, {}], 'a caption came since');
    assert.deepEqual(focusInput({}, { timed: { atMs: 120, look: '' } }), [{ look: '' }]);
    assert.deepEqual(focusInput({}, { timed: { atMs: 20, look: 'n3' } }), [caption, {}]);
  });

  it('is the reader’s selection, overriding a caption and a look command', () => {
    assert.deepEqual(focusInput({ selection: { kind: 'node', id: 'n5' } }, { asked: { atMs: 150, look: 'n3' } }), [
      { ids: ['n5'] },
    ]);
  });

  it('is the reader’s latest action for a while, overriding captions', () => {
    const done = { atMs: 140, ids: ['n4'] };
    assert.deepEqual(focusInput({}, { done }), [{ ids: ['n4'] }]);
    assert.deepEqual(focusInput({ nowMs: 210 }, { done }), [caption, {}], 'for a while');
  });

  it('prefers the reading step to captions', () => {
    assert.deepEqual(focusInput({}, { step: { text: 'S1 leads.' } }), [{ text: 'S1 leads.' }, caption, {}]);
  });

  it('falls back to recent events if there is no caption, or the caption names no node', () => {
    const event = (type: string, node: string, timeUs: number) => ({ timeUs, seq: 1, type, node, data: {} });
    const happened = [event('raft.leader', 'n1', 95_000), event('fault.crash', 'n2', 110_000)];
    const events = (fromMs: number, untilMs: number) =>
      happened.filter(({ timeUs }) => timeUs >= fromMs * 1000 && timeUs < untilMs * 1000);
    const isMilestone = (type: string) => type === 'raft.leader';
    assert.deepEqual(focusInput({ caption: null, events, isMilestone }), [
      { ids: ['n1'], text: 'S4 lags.', happened: true },
    ]);
    assert.deepEqual(focusInput({ caption: null, events, isMilestone, nowMs: 200 }), [{}], 'for a while');
    assert.deepEqual(
      focusInput({ events, isMilestone }),
      [caption, { ids: ['n2'], happened: true }],
      'a fault before a milestone',
    );
    happened.push(event('fault.crash', 'n3', 110_000));
    assert.deepEqual(focusInput({ events, isMilestone })[1]?.ids, ['n2', 'n3'], 'all that it struck at once');
    assert.deepEqual(focusInput({ caption: null, events })[0]?.ids, ['n2', 'n3'], 'without a caption too');
  });
});
