import { assert } from '../../test/assert.ts';
import { toneIn } from './ink.ts';
import { contrast, defaults, hex } from './palette.ts';

const digit = { tone: 'ink', on: { tone: 'follower' } };
const withBody = (body: string) => ({ ...defaults('light'), 'follower-body': body });

describe('ink', () => {
  it('is readable on a body of any colour', () => {
    const levels = [0, 51, 102, 153, 204, 255];
    for (const body of levels.flatMap((r) => levels.flatMap((g) => levels.map((b) => hex(r, g, b))))) {
      const ink = defaults('light')[toneIn(withBody(body), digit)]!;
      assert.ok(contrast(ink, body) > 4.1, body);
    }
  });

  it('stays dark on the default colours, and on a dark body that has faded into white ground', () => {
    assert.equal(toneIn(defaults('light'), digit), 'ink');
    assert.equal(toneIn(withBody('#1f3a5f'), digit), 'ink-pale');
    assert.equal(toneIn(withBody('#1f3a5f'), { tone: 'ink', on: { tone: 'follower', opacity: 0.3 } }), 'ink');
  });

  it('turns the white text of a plaque dark if the plaque is pale', () => {
    const plaque = { tone: 'pill', ground: 'ok-text' };
    assert.equal(toneIn(defaults('light'), plaque), 'pill');
    assert.equal(toneIn({ ...defaults('light'), 'ok-text': '#cccccc' }, plaque), 'text');
  });
});
