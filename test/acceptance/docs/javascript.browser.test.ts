/** Runs the examples of docs/javascript.md that need a page. model-exports.test.ts runs the others. */
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { examplesIn } from './docs-examples.ts';

const text = await (await fetch(new URL('../../../docs/javascript.md', import.meta.url))).text();
const [onPage = ''] = text.split(/^## Run a simulation in Node/m);
const { markup } = examplesIn(onPage)[0]!;

/** Collects what the page logs, sends and throws in `window.output`. */
const recorder = `<script>
  window.output = [];
  console.log = (...values) => output.push(values.join(' '));
  navigator.sendBeacon = (address, body) => output.push(body);
  addEventListener('error', ({ message }) => output.push(message));
</script>`;

describe('docs/javascript.md', () => {
  let frame: HTMLIFrameElement;
  afterEach(() => frame.remove());

  /** Opens the page of the examples, with `script` in place of the tag that loads `app.js`. */
  function open(script: string, page = markup): void {
    frame = Object.assign(document.createElement('iframe'), { width: '800', height: '600' });
    const body = page.replace(/<script [^>]*app\.js"><\/script>/, () => script);
    frame.srcdoc = `<!doctype html><html lang="en">${recorder}${body}`;
    document.body.append(frame);
  }

  async function linesOfOutput(count: number): Promise<string> {
    const lines = (): readonly string[] => (frame.contentWindow as { output?: string[] } | null)?.output ?? [];
    await until(() => lines().length >= count, `${count} lines of output`);
    return lines().join('\n');
  }

  for (const section of onPage.split(/^## /m)) {
    const [, code, output] = /^```js\n([^]*?)^```\n(?:\n```text\n([^]*?)\n```$)?/m.exec(section) ?? [];
    if (code === undefined) continue;
    const [heading] = section.split('\n');

    if (heading === 'Analytics')
      it(`${heading}: sends the record that the text shows`, async () => {
        // A command button acts as the reader.
        open(`<button commandfor="raft" command="--crash n1"></button>
        <script type="module">
          ${code}
          await raft.ready;
          document.querySelector('button').click();
        </script>`);
        assert.ok(section.includes(`\`${await linesOfOutput(1)}\``));
      });
    else
      it(`${heading}: prints the output that the page shows`, async () => {
        assert.ok(output, 'Show the output of the example in a text block below it.');
        open(`<script type="module">${code}</script>`);
        assert.equal(await linesOfOutput(output.split('\n').length), output);
      });
  }

  it('gives a promise from a method that is called before the code has loaded', async () => {
    open(`<script type="module">console.log(raft.summary() instanceof Promise);</script>`);
    assert.equal(await linesOfOutput(1), 'true');
  });

  it('lets JavaScript that runs before the loader, or adds an element, wait for the definition', async () => {
    const script = `<script>
      console.log(typeof raft.act);
      customElements.whenDefined('ds-raft-cluster').then(async () => {
        console.log(typeof raft.act);
        const ring = document.body.appendChild(document.createElement('ds-hash-ring'));
        await customElements.whenDefined('ds-hash-ring');
        await ring.ready;
        console.log(typeof ring.readouts);
      });
    </script>`;
    open(script, markup.replace('<script src', '<script defer src'));
    assert.equal(await linesOfOutput(3), 'undefined\nfunction\nobject');
  });
});
