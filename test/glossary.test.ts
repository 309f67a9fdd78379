/** The elements use the field's terms, so that a reader can search for them and find them in a manual. */
import { importers } from '../src/loader/elements.ts';
import { languages } from '../src/story/text/languages.ts';
import { assert } from './assert.ts';
import { englishTables } from './english-tables.ts';

interface Entry {
  readonly use: string;
  readonly insteadOf: RegExp;
  /** The strings in which the word has another sense, by id, each with the reason. */
  readonly except?: { readonly [id: string]: string };
}

const glossary: readonly Entry[] = [
  { use: 'offset', insteadOf: /\bbookmark/i },
  { use: 'partition', insteadOf: /\blanes?\b/i },
  { use: 'primary or leader', insteadOf: /\bcrown/i },
  { use: 'timeout', insteadOf: /\b(?:countdowns?|patience)\b/i },
  { use: 'queue or backlog', insteadOf: /\bpil(?:es?|ed|ing)\b/i },
  {
    use: 'acknowledgement',
    insteadOf: /\breceipts?\b/i,
    except: { 'message-queue.receipts': 'A shop sends its customers receipts.' },
  },
  { use: 'reject', insteadOf: /\bturn(?:s|ed|ing)?(?: \S+){0,3} away\b/i },
  // “Connection refused” is the name of an error in TCP.
  { use: 'reject', insteadOf: /^(?!.*\bconnections?\b).*\brefus(?:e[sd]?|als?|ing)\b/i },
  { use: 'apply', insteadOf: /\bcarr(?:y|ies|ied|ying) out\b/i },
  { use: 'the name of the node', insteadOf: /^(?:Restart|Repair|Slow) (?:it|them)\b/ },
  { use: 'no node, or every node', insteadOf: /\b(?:no|every|some|any)body\b/i },
  { use: 'partitioned', insteadOf: /\bparted\b/i },
  { use: 'assume dead', insteadOf: /\bfor dead\b/i },
  { use: 'in flight or in progress', insteadOf: /\b(?:under ?way|in hand)\b/i },
  { use: 'round trip', insteadOf: /\bthere and back\b/i },
  { use: 'heal or recover', insteadOf: /\bmend(?:s|ed|ing)?\b/i },
];

/** The words of a string. A placeholder's name is not shown, but its plural forms are. */
const wordsOf = (text: string): string => text.replace(/\{[\w-]+/g, '{');

describe('the English strings', () => {
  const slugs = [...languages.values()].flatMap(({ concepts }) => Object.keys(concepts));
  for (const slug of new Set(['base', ...importers.keys(), ...slugs]))
    it(`of ${slug} keep to the glossary`, async () => {
      const strings = new Map((await englishTables(slug)).flatMap((table) => Object.entries(table)));
      const findings = [...strings].flatMap(([id, text]) =>
        glossary
          .filter(({ insteadOf, except }) => insteadOf.test(wordsOf(text)) && !except?.[id])
          .map(({ use }) => `${id}: say ${use} in “${text}”`),
      );
      assert.ok(findings.length === 0, ['', ...findings].join('\n'));
    });
});
