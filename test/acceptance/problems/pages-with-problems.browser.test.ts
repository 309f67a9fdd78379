/** The command line and the browser report the same mistakes. */
import '../../../src/loader/loader.ts';
import { checkPage } from '../../../src/document/check/page.ts';
import { readPage } from '../../../src/document/source/page.ts';
import { FakeMachine } from '../../../src/cli/testing.ts';
import { demand, distantAttribute } from '../../../src/elements/base/page/distant.ts';
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { pagesWithProblems } from './pages-with-problems.ts';

const sorted = (ids: Iterable<string>): string => [...new Set(ids)].sort().join(' ');

async function idsFromCheck(html: string): Promise<string> {
  const desk = new FakeMachine({ 'page.html': html });
  const { problems } = await checkPage(await readPage('page.html', desk));
  return sorted(problems.flatMap(({ ids, text }) => ids ?? text));
}

async function idsFromPage(html: string, expected: readonly string[]): Promise<string> {
  const box = document.createElement('div');
  const ids: string[] = [];
  box.addEventListener('ds-error', ({ detail }) => ids.push(...(detail.messageIds ?? [detail.message])));
  box.innerHTML = html;
  document.body.append(box);
  try {
    for (const diagram of box.querySelectorAll<Element & { ready?: Promise<unknown> }>('[loading]')) {
      await customElements.whenDefined(diagram.localName);
      // A diagram inside another is never shown.
      if (!diagram.parentElement!.closest('[loading]')) await diagram.ready;
    }
    // Elements below the fold report nothing until they start.
    box.querySelectorAll(`[${distantAttribute}]`).forEach(demand);
    for (const button of box.querySelectorAll('button')) button.click();
    // Ignore a timeout: the comparison shows which message is missing.
    await until(() => expected.every((id) => ids.includes(id)), 'the messages').catch(() => undefined);
    return sorted(ids);
  } finally {
    box.remove();
  }
}

describe('a faulty page gets the same messages from check and in the browser', () => {
  const { warn } = console;
  // The console warnings only duplicate the events.
  before(() => void (console.warn = () => undefined));
  after(() => void (console.warn = warn));

  for (const [name, html, ids] of pagesWithProblems)
    it(name, async () => {
      const expected = ids.split(' ');
      assert.equal(await idsFromCheck(html), sorted(expected), 'from check');
      assert.equal(await idsFromPage(html, expected), sorted(expected), 'in the browser');
    });
});
