/** The elements use the field's terms, so that a reader can search for them and find them in a manual. */
import { importers } from '../src/loader/elements.ts';
import { languages } from '../src/story/text/languages.ts';
import { englishTables } from './english-tables.ts';
import { assertCasesExist, assertNoneBut } from './exceptions.ts';

interface Entry {
  readonly use: string;
  readonly insteadOf: RegExp;
}

const glossary: readonly Entry[] = [
  { use: 'offset', insteadOf: /\bbookmark/i },
  { use: 'partition', insteadOf: /\blanes?\b/i },
  { use: 'primary or leader', insteadOf: /\bcrown/i },
  { use: 'timeout', insteadOf: /\b(?:countdowns?|patience)\b/i },
  { use: 'queue or backlog', insteadOf: /\bpil(?:es?|ed|ing)\b/i },
  { use: 'acknowledgement', insteadOf: /\breceipts?\b/i },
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

/** The strings in which a word has another sense, by table. */
const exceptions: Record<string, RegExp[]> = {
  // A shop sends its customers receipts.
  'message-queue': [/^message-queue\.receipts: say acknowledgement /],
};

/** The words of a string. A placeholder's name is not shown, but its plural forms are. */
const wordsOf = (text: string): string => text.replace(/\{[\w-]+/g, '{');

describe('the English strings', () => {
  const translated = [...languages.values()].flatMap(({ concepts }) => Object.keys(concepts));
  const slugs = [...new Set(['base', ...importers.keys(), ...translated])];

  it('have exceptions only in tables that exist', () => assertCasesExist(exceptions, slugs));

  for (const slug of slugs)
    it(`of ${slug} keep to the glossary`, async () => {
      const strings = new Map((await englishTables(slug)).flatMap((table) => Object.entries(table)));
      const findings = [...strings].flatMap(([id, text]) =>
        glossary
          .filter(({ insteadOf }) => insteadOf.test(wordsOf(text)))
          .map(({ use }) => `${id}: say ${use} in “${text}”`),
      );
      assertNoneBut(findings, exceptions[slug]);
    });
});
