import { assert } from '../../../test/assert.ts';
import { roleWords } from '../../languages/en/base.ts';
import { nodeLabel } from './node-label.ts';
import { addStrings, translator } from './strings.ts';

addStrings('en', roleWords);
const label = (name: string, mark: Partial<Parameters<typeof nodeLabel>[0]>): string =>
  nodeLabel({ role: 'crashed', caption: '', spoken: '', ...mark }, name, translator('en'));

describe("a node's label", () => {
  it('says each fact once', () => {
    assert.equal(label('S1', { badge: 'T1', spoken: 'term 1, 3 entries' }), 'S1, Crashed, term 1, 3 entries');
    assert.equal(label('Database', { caption: 'mugs=1', spoken: 'holds mugs=1' }), 'Database, holds mugs=1');
    assert.equal(label('Shop', { spoken: 'Shop: crashed, region 2' }), 'Shop, crashed, region 2');
    assert.equal(label('A', { caption: 'config 4', spoken: 'configuration 4' }), 'A, configuration 4');
    assert.equal(label('Client 1', { role: 'client' }), 'Client 1');
  });

  it('leaves out a role that the diagram has no word for', () => {
    assert.equal(label('C', { role: 'lamp-neutral', spoken: 'network' }), 'C, network');
  });

  it('keeps what only resembles another fact', () => {
    assert.equal(label('A', { caption: 'x=1', spoken: 'holds x=12' }), 'A, x=1, holds x=12');
    assert.equal(label('A', { badge: '2 queued', spoken: '2 busy' }), 'A, Crashed, 2 queued, 2 busy');
    assert.equal(label('S', { spoken: 'Slow, 2 busy' }), 'S, Crashed, Slow, 2 busy');
  });
});
