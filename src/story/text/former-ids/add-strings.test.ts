import { assert } from '../../../../test/assert.ts';
import { vectors } from '../../../../test/vectors.ts';
import { addDefaults, translator } from '../strings.ts';
import { concepts } from '../../../languages/de/index.ts';
import { englishTables } from '../../../../test/english-tables.ts';
import { refused } from '../../../models/kernel/refusal.ts';
import { addStrings } from './add-strings.ts';

const placeholders = (text: string): string[] => [...new Set(text.match(/\{\w+\}/g))].sort();

describe('addStrings', () => {
  it('keeps the role in an older translation of a caption working', () => {
    addStrings('sv', { 'checkout.note.asks': '{shop} ber {bank}' });
    assert.equal(translator('sv')('checkout.note.asks', { n1: 'A', n2: 'B' }), 'A ber B');
  });

  it('applies a reworded introduction to the author’s own system, and accepts an id that nothing uses', () => {
    addStrings('da', { 'system.note.back': '{name} er tilbage', 'explain.link.stores': 'En kopi' });
    assert.equal(translator('da')('system.note.simulated-back', { name: 'api' }), 'api er tilbage');
    assert.equal(translator('da')('explain.link.stores'), 'En kopi');
  });

  it('maps every old key to a current message with the same placeholders', async () => {
    const tables = await Promise.all(['base', ...Object.keys(concepts)].map(englishTables));
    const english = tables.flat().flatMap((table) => Object.entries(table));
    for (const key of await vectors<string[]>('../fixtures/old-message-keys.json')) {
      const translation = `fi: ${key}`;
      addStrings('fi', { [key]: translation });
      const text = translator('fi');
      const translated = english.filter(([id]) => text(id) === translation);
      // An empty note is not a mistake, so nothing shows this message.
      assert.equal(translated.length > 0, key !== '{child} has no text and shows nothing', key);
      for (const [id, template] of translated) assert.deepEqual(placeholders(template), placeholders(key), id);
    }
  });

  it('prefers an id to its old key', () => {
    addStrings('sv', { 'refusal.down': 'new', '{id} is down': 'old' });
    assert.equal(translator('sv')('refusal.down'), 'new');
  });

  it('keeps an old key when the built-in translation loads later', () => {
    addStrings('da', { '{id} is down': 'custom' });
    addDefaults('da', { 'refusal.down': 'built in' });
    assert.equal(translator('da')('refusal.down'), 'custom');
  });

  it('translates a rejection that uses an English sentence as its key', () => {
    addStrings('nb', { '{id} is well': '{id} er frisk' });
    const result = refused('{id} is well', { id: 'n1' });
    assert.deepEqual(result, { ok: false, reason: 'n1 is well', template: '{id} is well', values: { id: 'n1' } });
    assert.equal(translator('nb')('{id} is well', { id: 'n1' }), 'n1 er frisk');
  });
});
