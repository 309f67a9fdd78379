import { assert } from '../../../test/assert.ts';
import { applyEdits } from '../post/edits.ts';
import { readPost } from '../post/post.ts';
import { replaceMentions } from './rename.ts';
import { sampleWordings } from './sample-data.ts';
import { reword } from './wordings.ts';

function samplesIn(text: string) {
  const post = readPost(text);
  return sampleWordings(post, post.figures[0]!);
}

function typed(text: string, old: string, words: string): string {
  const result = reword(
    samplesIn(text).find((each) => each.text === old)!,
    words,
  );
  return typeof result === 'string' ? result : applyEdits(text, result);
}

const shop = `<ds-replication id="r" initial="price=€10" names="price=Cost" readout="stored.price: Now">
  <ds-at time="1s" do="set name=latency value=5ms; write key=price value=€12"></ds-at>
  <ds-at time="2s" do="write" key="price" value="1"></ds-at>
  <div data-ds="at" data-ds-time="3s" data-ds-do="read key=price"></div>
  <ds-note time="2s" when="stored.price=€12; writes=1">It costs €12.</ds-note>
</ds-replication>
<div data-ds-for="r" data-ds-do="read key=price"><button commandfor="r" command="--read key=price">Go</button></div>`;
const tag = (name: string, commands: string, attributes = ''): string =>
  `<ds-${name}${attributes}><ds-at time="1s" do="${commands}"></ds-at></ds-${name}>`;
const paths = tag('load-balancer', 'request path=/cart', ' routes="/cart:b1,/carts:b2"');

describe('the keys and values of a story', () => {
  it('are listed once each, without those of settings and keywords', () => {
    assert.deepEqual(
      samplesIn(shop).map(({ label, text }) => `${label} ${text}`),
      ['Key price', 'Value €10', 'Value €12', 'Value 1'],
    );
    assert.deepEqual(samplesIn(tag('message-queue', 'produce value=poison')), []);
  });

  it('change in actions, settings, conditions, steps and buttons', () => {
    assert.equal(typed(shop, 'price', 'quota'), shop.replaceAll('price', 'quota'));
    assert.equal(
      typed(shop, '€10', '$9'),
      shop.replace('€10', () => '$9'),
    );
    assert.equal(typed(shop, '€12', '€15'), shop.replaceAll('=€12', '=€15'));
    assert.equal(typed(shop, '1', '2'), shop.replace('value="1"', 'value="2"'));
    assert.equal(typed(paths, '/cart', '/api'), paths.replace(/\/cart\b/g, '/api'));
    const split = tag('hash-ring', 'lookup key=video; lookup key=video#2');
    assert.equal(typed(split, 'video', 'song'), split.replaceAll('video', 'song'));
  });

  it('change only where they are data', () => {
    const note =
      '<ds-note when="consistent=true; stored.left=true; stored.left!=12; writes=12">Yes.</ds-note></ds-replication>';
    const stock = tag('replication', 'write key=left value=true; write key=left value=12').replace(
      '</ds-replication>',
      note,
    );
    assert.match(typed(stock, 'true', 'plenty'), /"consistent=true; stored.left=plenty;/);
    assert.match(typed(stock, '12', '15'), /stored.left!=15; writes=12"/);
    assert.match(
      typed(tag('raft-cluster', 'write command=Paris', ' names="Oslo, Paris"'), 'Paris', 'Lima'),
      /Oslo, Paris/,
    );
  });

  it('are quoted while they have a space', () => {
    const spaced = typed(tag('raft-cluster', 'write command=X node=n1'), 'X', 'SET 5');
    assert.equal(spaced, tag('raft-cluster', "write command='SET 5' node=n1"));
    assert.equal(typed(spaced, 'SET 5', 'x=1'), tag('raft-cluster', 'write command=x=1 node=n1'));
  });

  it('refuse what would change the story', () => {
    assert.match(typed(shop, '€12', '€10'), /^Another value is “€10”/);
    assert.match(typed(shop, 'price', 'unit price'), /^Remove the space/);
    assert.match(typed(shop, '1', 'a;b'), /^Remove ;/);
    assert.match(typed(shop, '1', ''), /^Type at least/);
    assert.match(typed(paths, '/cart', 'api'), /slash/);
  });

  it('are not among the sentences that follow a new name', () => {
    const edits = replaceMentions(readPost(shop), 0, '€12', '€15', []);
    assert.equal(applyEdits(shop, edits), shop.replace('costs €12', 'costs €15'));
  });
});
