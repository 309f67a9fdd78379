import { assert } from '../../../../test/assert.ts';
import { systemConfig } from '../configuration/index.ts';
import { readSystem } from './children.ts';

function replicasIn(flow: string, ...nodes: Record<string, string>[]): readonly string[] {
  const children = nodes.map((fields) => ({
    localName: 'ds-node',
    attributes: Object.entries(fields).map(([name, value]) => ({ name, value })),
  }));
  const { description } = readSystem({ flow, children });
  return systemConfig(description).config.nodes.flatMap(({ kind, name, replicas }) =>
    kind === 'clients' ? [] : `${name}: ${replicas}`,
  );
}

describe('a count after a name', () => {
  it('sets the replicas, unless the name is quoted', () => {
    assert.deepEqual(replicasIn('users > api x3; api > db × 2, "web x4"'), ['api: 3', 'db: 2', 'web x4: 2']);
    assert.deepEqual(replicasIn('users > api', { name: 'api', calls: 'db x3' }), ['api: 2', 'db: 3']);
  });

  it('gives way to the attribute', () => {
    assert.deepEqual(replicasIn('users > api x3', { name: 'api', replicas: '5' }), ['api: 5']);
  });
});
