/** `cargo`, `bodies`, `hide` and their like work, or say that they do not. */
import { runCommand } from '../../../src/cli/main.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { pictureOf } from '../../../src/story/picture/picture-of.ts';
import { assert } from '../../assert.ts';
import { slugs } from '../../golden.ts';
import { visit } from './own-names.ts';
import { figureNames, open, tagOf } from './support.ts';

async function picturesOf(markup: string) {
  const diagram = await open(markup);
  const pictures = [];
  for await (const { moment } of visit(diagram)) pictures.push(pictureOf(diagram.concept, moment));
  return pictures;
}

describe('an author’s cargo', () => {
  for (const slug of slugs)
    it(`replaces every mug in the figures of ${slug}`, async () => {
      for (const name of await figureNames(slug))
        for (const picture of await picturesOf(tagOf(slug, name, 'cargo="ticket"'))) {
          assert.equal(/"body":"(?:[^"]*mug|served-customer)"/.exec(JSON.stringify(picture))?.[0], undefined, name);
          assert.ok(
            picture.nodes.every(({ body, amount }) => body !== 'shop' || amount === 1),
            name,
          );
        }
    });
});

describe('a figure’s own list', () => {
  for (const [slug, name, attribute, written, expected] of [
    ['network-partition', 'fencing', 'hide', 'legend', 'c1,c2,legend'],
    ['network-partition', 'fencing', 'hide', 'none', 'none'],
    ['cap-theorem', 'stale-read', 'bodies', 'n1=shop', 'client=person,n1=shop'],
    ['cap-theorem', 'stale-read', 'cargo', 'ticket', 'request=coin,ticket'],
    ['cap-theorem', 'stale-read', 'cargo', 'request=key', 'item=mug,request=key'],
  ] as const)
    it(`becomes ${expected} with ${attribute}="${written}"`, async () => {
      assert.equal((await open(tagOf(slug, name, `${attribute}="${written}"`))).settings.get(attribute), expected);
    });

  it('yields to the author, even where it is more specific', async () => {
    const [picture] = await picturesOf(tagOf('observability', 'distributed-tracing', 'bodies="service=rack"'));
    assert.equal(picture!.nodes.find(({ id }) => id === 's1')!.body, 'rack');
  });
});

describe('ds-elements check', () => {
  for (const [slug, name, attributes, said] of [
    ['hash-ring', 'key-lookup', 'cargo="mug"', /note: .*cargo="mug" changed nothing .* Remove it/],
    ['replication', 'replication-lag', 'cargo="request=coin"', /note: .*a key that it draws: item$/],
    ['observability', 'tail-latency', 'bodies="s2=rack"', /^.*note: .*bodies="s2=rack" changed nothing.*$/],
    ['overview', 'single-point-of-failure', 'follow', /note: .*follow changed nothing/],
    ['raft-cluster', 'none', 'loop', /note: .*loop has no effect/],
    ['checkout', 'saga', 'cargo="request=key, item=ticket" bodies="n1=rack" loop', /^$/],
  ] as const)
    it(`judges ${attributes} on ${slug} ${name}`, async () => {
      const machine = new FakeMachine({ 'a.html': tagOf(slug, name, attributes) });
      assert.equal(await runCommand(['check', 'a.html'], machine), 0);
      assert.match(machine.complaints.join('\n'), said);
    });

  it('accepts loop on a tag that plays its built-in story', async () => {
    const machine = new FakeMachine({ 'a.html': '<ds-hash-ring servers="4" vnodes="8" loop></ds-hash-ring>' });
    assert.equal(await runCommand(['check', 'a.html'], machine), 0);
    assert.deepEqual(machine.complaints, []);
  });
});
