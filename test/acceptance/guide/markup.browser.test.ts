/** The guide shows its tags, copies them in a form that works elsewhere, and links to the rest of the site. */
import { parseTree } from '../../../src/document/source/elements.ts';
import { styleTag } from '../../../src/document/space/style-tag.ts';
import { stylesFor } from '../../../src/document/space/styles.ts';
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import type { Figure } from '../support.ts';
import { frameOf, leave, visitAfter } from '../visit.ts';
import type { Visit } from '../visit.ts';
import { layOutChapters, visitExcerpt } from './excerpt.ts';

const withClipboard = (writeText: string): string =>
  `Object.defineProperty(navigator, 'clipboard', { value: { writeText: ${writeText} } })`;
const recording = withClipboard('async (text) => { window.copied = text; }');
const script = `<script src="${location.origin}/cdn/ds-elements.classic.js"></script>`;
const deferred = script.replace('<script', '<script defer');
const hashRing = '<ds-hash-ring servers="4" vnodes="8"></ds-hash-ring>';
const snippetOf = (tag: string, loader = deferred): string =>
  `${loader}\n${tag}\n\n${styleTag(stylesFor(parseTree(tag, [])))}`;

const phone = { width: 390, height: 844 };

async function withButtons(visited: Visit): Promise<Visit> {
  layOutChapters(visited.page);
  await until(() => visited.all('.copy').length === visited.all('.markup').length, 'the Copy buttons');
  return visited;
}

async function copyFrom(box: Element, { view }: Visit): Promise<string> {
  const button = box.querySelector('button')!;
  button.click();
  await until(() => button.textContent === 'Copied', 'the confirmation');
  return (view as Window & { copied?: string }).copied!;
}

describe("the guide's markup", () => {
  afterEach(leave);

  it('is copied as it is shown, between the script tag and its reserved space, and draws a diagram in an empty page', async () => {
    const visited = await withButtons(await visitAfter('/demo/index.html', recording, phone));
    for (const box of visited.all('.whole .markup'))
      assert.equal(await copyFrom(box, visited), snippetOf(box.querySelector('code')!.textContent));
    const copied = await copyFrom(visited.one('.hero .markup'), visited);
    assert.equal(copied, snippetOf(hashRing, script));
    assert.equal(
      visited.one('.hero code').textContent.replace(/\s+/g, ' '),
      `${script.replace(location.origin, '')} ${hashRing}`,
    );

    leave();
    const frame = frameOf(390, 844);
    // Under this base, only a full URL can reach the library.
    frame.srcdoc = `<base href="https://blog.invalid/">${copied}`;
    document.body.append(frame);
    const ring = () => frame.contentDocument?.querySelector<Figure>('ds-hash-ring:defined');
    await until(() => Boolean(ring()), 'the pasted diagram');
    await ring()!.ready;
    assert.equal(ring()!.shadowRoot!.querySelectorAll('.nodes [data-id^=s]').length, 4);
  });

  it('is selected with its script tag if the browser blocks the clipboard', async () => {
    const blocked = withClipboard('() => Promise.reject(new Error("Blocked"))');
    const { view, one } = await withButtons(await visitExcerpt(['hashing'], { ...phone, script: blocked }));
    const tag = one('#hashing .markup code').textContent;
    one('#hashing .copy button').click();
    await until(() => one('#hashing .copy [role=status]').textContent.includes('blocked'), 'the message');
    const selected = view.getSelection()!.getRangeAt(0).toString();
    assert.equal(selected, snippetOf(tag));
  });
});

describe("the guide's chapter bar", () => {
  afterEach(leave);

  for (const width of [390, 1024])
    it(`has one link each to the gallery, the editor and the docs at ${width} px`, async () => {
      const { page, one, all } = await withButtons(await visitExcerpt([], { ...phone, width }));
      one<HTMLDetailsElement>('.bar').open = true;
      one('.chapters').scrollIntoView({ behavior: 'instant' });
      const links = all('.pages a').filter((link) => {
        const { left, top, width: across, height } = link.getBoundingClientRect();
        return page.elementFromPoint(left + across / 2, top + height / 2) === link;
      });
      assert.deepEqual(
        links.map((link) => link.getAttribute('href')),
        ['elements.html', 'editor.html', 'docs/index.html'],
      );
    });
});
