import { assert } from '../../../../test/assert.ts';
import { colors } from '../../../models/protocol/types.ts';
import type { Untyped } from '../../../models/protocol/types.ts';
import { fitCamera } from '../../../scene/camera.ts';
import { layoutLabels } from '../../../scene/layout/labels.ts';
import { contoursOf } from '../../../scene/layout/contours.ts';
import { crosses } from '../../../scene/layout/nearness.ts';
import { nodeRadius } from '../../../scene/node-body.ts';
import { ROLES } from '../../../scene/roles.ts';
import { momentOf } from '../../../story/moment.ts';
import { HEADER } from '../../../story/picture/breakpoints.ts';
import { choosePicture } from '../../../story/picture/choose-picture.ts';
import { pictureOf } from '../../../story/picture/picture-of.ts';
import { specsOf } from '../../../story/settings/specs.ts';
import { startRun } from '../../../story/story.ts';
import type { Story } from '../../../story/story.ts';
import { nodeNames } from '../../../story/text/node-names.ts';
import { addDefaults, translator } from '../../../story/text/strings.ts';
import { excerptOf } from '../../sequence/excerpt.ts';
import { Replay } from '../../sequence/replay.ts';
import { protocolConcept } from '../protocol.concept.ts';

/** The protocol 50 ms after `go n1`, on a stage of its preferred height. */
function view(definition: object, settings: Untyped = {}, width = 728) {
  const concept = protocolConcept('my-test', { init: () => ({}), actions: { go() {} }, ...definition });
  addDefaults('en', concept.strings);
  const text = translator('en');
  const recipe = { settings, seed: '1', scenario: 'none', actions: [{ timeMs: 0, action: 'go', target: 'n1' }] };
  const story = {
    concept,
    specs: specsOf(concept),
    recipe,
    text,
    nameOf: nodeNames(concept, text, settings.names ?? ''),
  };
  const run = startRun(story);
  run.seek(50);
  const moment = momentOf(story, run, { tall: width < 460 });
  const room = concept.growth!.size(moment, width)!;
  const picture = pictureOf(concept, { ...moment, room });
  const inset = { top: HEADER, right: 0, bottom: 0, left: 0 };
  const camera = fitCamera(picture.plate, { width, height: room.height + HEADER, inset });
  const laid = layoutLabels(picture, camera, { badgesOnly: moment.tall }).texts;
  const texts = laid.flatMap(({ text: words, caption = '' }) => [words, caption.trim()]);
  return { story, concept, moment, picture, camera, laid, texts };
}

describe('the picture of a protocol', () => {
  it('draws the last items that fit, each with its caption', () => {
    const items = Array.from({ length: 9 }, (_, at) => ({ body: 'ticket', text: at, caption: `Order ${at}` }));
    const { picture, texts } = view({ label: () => ({ items }) }, { nodes: 2, follow: true }, 358);
    const drawn = picture.solids.filter(({ id }) => id.startsWith('n1/item-'));
    assert.ok(drawn.length > 1 && drawn.length < 9);
    assert.equal(drawn.at(-1)!.text, '8');
    for (const { text } of drawn) assert.ok(texts.includes(`Order ${text}`), text);
    assert.ok(texts.includes('…'));
  });

  it('keeps a dropped message in `lost-message`, and between two followed nodes, but not among more', () => {
    const lostAfterAWhile = (settings: Untyped): number => {
      const actions = { go: (node: Untyped) => node.send(node.peers, { type: 'hello' }) };
      const { story, concept } = view({ actions, onMessage() {} }, settings);
      const drop = { timeMs: 10, action: 'drop', target: 'n1>n2' };
      const run = startRun({ ...story, recipe: { ...story.recipe, actions: [...story.recipe.actions, drop] } });
      run.seek(5000);
      return pictureOf(concept, momentOf(story, run)).packets.filter(({ lost }) => lost !== undefined).length;
    };
    assert.deepEqual(
      [{ nodes: 3, picture: 'lost-message' }, { nodes: 2, follow: true }, { nodes: 2 }, { nodes: 3, follow: true }].map(
        lostAfterAWhile,
      ),
      [1, 1, 0, 0],
    );
  });

  it('shows the callout of the last visible node only, unless callouts are hidden', () => {
    const shown = (hide: string) =>
      view({ label: ({ id }: Untyped) => ({ callout: `${id} waits` }) }, { nodes: 3, hide }, 358).texts.filter((text) =>
        text.endsWith('waits'),
      );
    assert.deepEqual(['', 'n3', 'callouts'].map(shown), [['N3 waits'], ['N2 waits'], []]);
  });

  it('shows a clock, and gives a message the body that its label names', () => {
    const { picture, texts } = view({
      label: () => ({ clock: true }),
      actions: { go: (node: Untyped) => node.send('n2', { type: 'pay' }) },
      onMessage() {},
      messageLabel: () => ({ body: 'key' }),
    });
    assert.ok(texts.includes('9:00:00') && picture.nodes.every(({ carries }) => carries));
    assert.deepEqual(
      picture.packets.map(({ body }) => body),
      ['key'],
    );
  });

  it('gives the room of hidden nodes to the others', () => {
    const scaleOf = (hide: string) => view({ label: () => 'Idle' }, { nodes: 5, hide }, 358).picture.nodes[0]!.scale!;
    assert.ok(scaleOf('n3 n4 n5') > scaleOf(''));
  });

  it('keeps the room of a hidden node in a named picture', () => {
    const placesOf = (hide: string) =>
      view({}, { nodes: 3, picture: 'exchange', hide }).picture.nodes.map(({ x, z }) => [x, z]);
    assert.deepEqual(placesOf('n3'), placesOf('').slice(0, 2));
  });

  it('draws `messages` instead of a picture for three nodes, if there are more or they have arrows', () => {
    const chosen = (definition: object, nodes: number): string => {
      const { concept, moment } = view(definition, { nodes, picture: 'request-reply' });
      return choosePicture(concept, moment).name;
    };
    assert.deepEqual(
      [chosen({}, 3), chosen({}, 4), chosen({ links: () => ['n1'] }, 2)],
      ['request-reply', 'messages', 'messages'],
    );
  });

  it('leaves `picture` to a protocol that has a setting of that name', () => {
    const definition = {
      settings: { picture: ['cat', 'request-reply'] },
      label: ({ settings }: Untyped) => settings.picture,
    };
    for (const picture of ['cat', 'request-reply']) {
      const { texts } = view(definition, { nodes: 3, picture });
      assert.equal(texts.filter((text) => text === picture).length, 3, picture);
    }
  });

  const layouts = {
    ring: 'ring',
    row: 'row',
    tree: 'tree',
    grid: 'grid',
    turns: ({ index }: Untyped) => (index * index) / 1024,
  };
  for (const [name, layout] of Object.entries(layouts))
    it(`keeps 3, 8 or 32 nodes apart and on the plate in the ${name} layout`, () => {
      for (const width of [358, 728])
        for (const nodes of [3, 8, 32]) {
          const { picture } = view({ layout, label: () => ({ text: 'Idle', cells: [1] }) }, { nodes }, width);
          for (const a of picture.nodes) {
            const place = `${a.id} of ${nodes} at ${width} px`;
            assert.ok(Math.abs(a.x) + nodeRadius(a) < picture.plate.width / 2, place);
            assert.ok(Math.abs(a.z) + nodeRadius(a) < picture.plate.depth / 2, place);
            for (const b of picture.nodes)
              assert.ok(a === b || Math.hypot(a.x - b.x, a.z - b.z) > 1.9 * nodeRadius(a), place);
          }
        }
    });

  it('shows text, cells and tables on a phone', () => {
    const label = ({ index }: Untyped) => ({
      text: `Node ${index}`,
      badge: 't1',
      cells: [7, 8, 9],
      table: { a: 'up' },
    });
    const { texts } = view({ label }, { nodes: 3 }, 358);
    for (const wanted of ['7', '8', '9', 'up']) assert.equal(texts.filter((text) => text === wanted).length, 3, wanted);
    assert.ok(texts.includes('Node 2'));
  });

  it('keeps the camera from turning while it has a table', () => {
    const isLevel = (settings: Untyped) => view({ table: () => [['Votes', 1]] }, settings).picture.plate.level;
    assert.deepEqual([isLevel({}), isLevel({ hide: 'tables' })], [true, undefined]);
  });

  it('draws the table of the protocol under its nodes, with their names and no overlap, unless tables are hidden', () => {
    const table = () => [
      ['Votes', 'n1', 'n2'],
      ['First', 'yes', 'no'],
      ['Second', 1, { text: 2, color: 'red' }],
    ];
    const definition = { table, names: ['Ann'], label: () => 'Idle' };
    for (const width of [358, 728]) {
      const { laid, concept, moment } = view(definition, { nodes: 3 }, width);
      const cells = laid.filter(({ key }) => key.includes('table/'));
      assert.deepEqual(cells.map(({ text }) => text).sort(), [
        '1',
        '2',
        'Ann',
        'First',
        'N2',
        'Second',
        'Votes',
        'no',
        'yes',
      ]);
      const topOf = (wanted: string): number => cells.find(({ text }) => text === wanted)!.top;
      assert.ok(topOf('First') - topOf('Votes') >= 14 && topOf('Second') - topOf('First') >= 14);
      assert.ok(laid.every((text) => cells.includes(text) || text.bottom <= topOf('Votes')));
      assert.equal(concept.spoken!(moment), 'Votes, Ann, N2. First, yes, no. Second, 1, 2.');
    }
    assert.ok(!view(definition, { hide: 'tables' }).texts.includes('Votes'));
  });

  it('starts a line beyond the name of its node', () => {
    const definition = {
      label: () => 'Unaware',
      onStart: (node: Untyped) => node.send(node.peers, { type: 'hello' }),
      onMessage() {},
    };
    for (const [layout, nodes] of [
      ['ring', 5],
      ['grid', 4],
    ] as const)
      for (const width of [358, 728]) {
        const { picture, camera, laid } = view({ ...definition, layout }, { nodes }, width);
        assert.equal(picture.links.length, (nodes * (nodes - 1)) / 2);
        for (const way of contoursOf(picture, camera))
          for (const name of laid.filter(({ text }) => way.of.split('-').includes(text.toLowerCase())))
            assert.ok(!crosses(way, name), `${way.of} crosses ${name.text} in a ${layout} at ${width} px`);
      }
  });

  it('marks an invariant that has become false between events', () => {
    const { picture } = view({ invariants: { early: (_: unknown, { now }: Untyped) => now < 20 } });
    assert.equal(picture.labels.find(({ id }) => id === 'violation')?.text, 'Early');
  });

  it('omits hidden cells, links and nodes', () => {
    const definition = { label: () => ({ cells: [1] }), links: () => ['n1'] };
    const counts = (hide: string) => {
      const { solids, paints, nodes } = view(definition, { nodes: 3, hide }).picture;
      return [nodes.length, solids.length, paints.filter(({ id }) => id.startsWith('link/')).length];
    };
    assert.deepEqual(
      [counts(''), counts('cells, links'), counts('N2')],
      [
        [3, 3, 2],
        [3, 0, 0],
        [2, 2, 1],
      ],
    );
  });

  it('keeps the client look for a green client, and names each role', () => {
    const { picture } = view({ roles: { client: { label: () => ({ color: 'green' }) }, server: {} } });
    assert.deepEqual(
      picture.nodes.map(({ role, body, word }) => [role, body, word]),
      [
        ['marked-green', 'phone', 'Client'],
        ['server', 'rack', 'Server'],
      ],
    );
  });

  it('gives each colour but blue a sign of its own', () => {
    const { nodes } = view({ label: ({ index }: Untyped) => ({ color: colors[index] }) }, { nodes: 7 }).picture;
    const signs = nodes.map(({ role }) => ROLES[role].badge?.body ?? ROLES[role].wears);
    assert.equal(new Set(signs).size, colors.length);
  });

  it('takes a body from the label, or from `bodies` by the name of a role, whatever the colour', () => {
    const roles = {
      buyer: { shape: 'client', label: () => ({ color: 'red' }) },
      store: { label: () => ({ body: 'shop' }) },
      bank: { label: () => ({ color: 'green' }) },
    };
    const bodiesOf = (bodies: string) => view({ roles }, { bodies }).picture.nodes.map(({ body }) => body);
    assert.deepEqual(bodiesOf(''), ['phone', 'shop', 'rack']);
    assert.deepEqual(bodiesOf('client=person, bank=drums'), ['person', 'shop', 'drums']);
  });

  it('lists a large nested field entry by entry in the inspector', () => {
    const members = Object.fromEntries(
      Array.from({ length: 12 }, (_, at) => [`m${at}`, { status: 'alive', seen: [[at]] }]),
    );
    const { concept, moment } = view({ init: () => ({ members }) });
    const { fields } = concept.inspect!(moment, 'node', 'n1')!;
    assert.deepEqual(fields.at(-1), { label: 'members.m11', value: '{status: "alive", seen: [[11]]}', isRaw: true });
  });

  it('has marks and operations for a sequence, and follows the latest operation', async () => {
    const go = (node: Untyped) => {
      node.mark('saved', { join: 'cut' });
      node.begin('write', 'x');
      node.setTimer('done', 20);
    };
    const { story, concept, texts } = view(
      { actions: { go }, onTimer: (node: Untyped) => node.end('ok') },
      { follow: true },
    );
    assert.ok(texts.includes('write(x) → ok'));
    const replay = new Replay(story as unknown as Story, await concept.notation!());
    replay.record(0, 100_000);
    const { remarks } = excerptOf(replay, { bounds: {}, nodes: [], nowUs: 0 }, 700, 12);
    assert.deepEqual(
      remarks.map(({ kind, lane, untilUs }) => [kind, lane, untilUs]),
      [
        ['dot', 'n1', 0],
        ['bar', 'n1', 20_000],
      ],
    );
  });
});
