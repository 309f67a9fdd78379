import { briefAmong, wrapped } from '../../../src/scene/layout/names.ts';
import { legendOf } from '../../../src/story/picture/legend.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { nodeLabel } from '../../../src/story/text/node-label.ts';
import { noteAt, noteText } from '../../../src/story/text/choose-caption.ts';
import { assert } from '../../assert.ts';
import { assertNoneBut } from '../../exceptions.ts';
import { slugs } from '../../golden.ts';
import { pairs, sample } from '../../sample.ts';
import { seenAt } from '../legibility/moments.ts';
import { idsOf, misfits, openNamed, realName, variantsOf, visit } from './own-names.ts';

const excuses: { readonly [slug: string]: RegExp[] } = {
  // A lone ellipsis stands for items.
  checkout: [/cut: “…”/],
};

describe('real names', () => {
  it('wrap at spaces, dots and hyphens', () => {
    assert.equal(wrapped('WAREHOUSE.ACME.COM')[0], 'WAREHOUSE.\nACME.COM');
    assert.deepEqual(wrapped('orders_db_replica'), ['orders_\ndb_replica', 'orders_\ndb_\nreplica']);
    assert.deepEqual(wrapped('192.168.10.200'), []);
  });

  it('stay distinct where they must be shortened', () => {
    const names = ['SALES.ACME.COM', 'orders-db-1', 'orders-db-2', 'users-db-2'];
    assert.deepEqual(
      names.map((name) => briefAmong(name, names, 9)),
      ['SALES', 'db-1', 'orders-db-2', 'users-db'],
    );
  });

  for (const slug of slugs)
    it(`are whole and clear of each other in ${slug} on a phone`, async () => {
      const defects: string[] = [];
      for (const variant of await variantsOf(slug)) {
        const names = (await idsOf(slug, variant)).map((id, at) => `${id}=${realName(at)}`);
        const diagram = await openNamed(slug, variant, names.join());
        for await (const { moment } of visit(diagram))
          defects.push(...misfits(diagram, moment, 358).map((defect) => `${variant}: ${defect}`));
      }
      assertNoneBut(defects, excuses[slug]);
    });
});

/** Words that authors put in names, and that the library also has for nodes. */
const titles = {
  en: 'Server Node Leader Follower Primary Replica Client Backend Balancer Broker Consumer Producer Service Database Coordinator Proxy',
  de: 'Server Knoten Leader Follower Primary Replikat Client Backend Balancer Broker Consumer Producer Dienst Datenbank Koordinator',
  es: 'Servidor Nodo Líder Seguidor Primario Réplica Cliente Backend Balanceador Broker Consumidor Productor Servicio Coordinador',
  'zh-Hans': '服务器 节点 领导者 跟随者 主节点 副本 客户端 后端 负载均衡器 消费者 生产者 服务 数据库 协调者',
};

/** Everything that a diagram shows or speaks. */
async function textsOf(slug: string, attributes: string, names: string): Promise<string[]> {
  const diagram = await openNamed(slug, attributes, names);
  const { concept, rehearsal } = diagram;
  const texts = new Set<string>();
  for await (const { moment, run } of visit(diagram)) {
    const picture = pictureOf(concept, moment);
    const note = run.scenario && noteAt(run.scenario, concept.captions, moment);
    const all = [
      seenAt(picture, 760, '').layout.texts.map(({ text, caption = '', badge = '' }) => `${text} ${caption} ${badge}`),
      picture.nodes.map((node) => nodeLabel(node, moment.name(node.id), moment.text)),
      picture.packets.map(({ spoken }) => spoken),
      [
        rehearsal?.captionAt(moment)?.text,
        note && noteText(note, moment),
        concept.sentence(moment),
        concept.spoken?.(moment),
      ],
      [legendOf(concept, moment), concept.facts(moment), concept.cards?.(moment), concept.table?.(moment)],
      concept.nodes(moment.state).map((id) => concept.inspect?.(moment, 'node', id)),
      run
        .events(0, run.nowMs)
        .slice(-200)
        .map((event) => concept.events.get(event.type)?.say?.(event, moment.text, moment.name, moment.settings)),
    ];
    JSON.stringify(
      all,
      (_, value: unknown) => (typeof value === 'string' && texts.add(value.replace(/\s+/g, ' ')), value),
    );
  }
  return [...texts];
}

describe('a name that says what its node is', () => {
  for (const [slug, [language, words]] of pairs(slugs, Object.entries(titles), 'titles'))
    it(`doubles no word in ${slug}, in ${language}`, async () => {
      const doubled: string[] = [];
      const variants = await variantsOf(slug);
      for (const variant of sample(variants, 1, `${slug} ${language}`)) {
        const ids = await idsOf(slug, variant);
        const named = (name: (at: number) => string) =>
          textsOf(slug, `${variant} lang="${language}"`, ids.map((id, at) => `${id}=${name(at)}`).join());
        // Only a word that stands beside some name can be doubled.
        const neutral = (await named((at) => `Q${at}`)).join('\n');
        for (const word of words.split(' ')) {
          if (!new RegExp(`${word} Q\\d|Q\\d+ ${word}`, 'i').test(neutral)) continue;
          const twice = new RegExp(`${word} ${word} Q\\d|Q\\d+ ${word} ${word}(?![a-z])`, 'i');
          doubled.push(...(await named((at) => `${word} Q${at} ${word}`)).filter((text) => twice.test(text)));
        }
      }
      assert.equal([...new Set(doubled)].slice(0, 4).join('\n'), '');
    });

  it('replaces a role that the author has renamed to the same word', async () => {
    const texts = await textsOf('replication', 'scenario="blocked-write"', 'replica=Standby, r1=Standby DB');
    assert.ok(texts.some((text) => text.startsWith('Standby DB crashes')));
    assert.deepEqual(
      texts.filter((text) => /Standby Standby|Standby DB Standby/i.test(text)),
      [],
    );
  });

  it('replaces the noun beside it, but never a verb', async () => {
    const { text } = (await openNamed('replication', '')).story;
    assert.equal(text('role.owner', { name: 'Server A' }), 'Server A');
    assert.equal(text('role.owner', { name: 'Observer' }), 'Server Observer');
    assert.equal(text('The replica {r1} crashes.', { r1: 'Read Replica' }), 'Read Replica crashes.');
    assert.equal(text('It cannot read {r1}.', { r1: 'Read Replica' }), 'It cannot read Read Replica.');
  });
});
