import { assert } from '../../assert.ts';
import { firstPicture as ring } from '../../../src/elements/hash-ring/hash-ring.first-picture.ts';
import { show as showRing } from '../../../src/elements/hash-ring/hash-ring.loading.ts';
import { showFirstPicture } from '../../../src/elements/base/first-picture.ts';
import type { FirstPicture } from '../../../src/story/concept.ts';

const undo: (() => void)[] = [];
let made = 0;

/** Creates an element with an undefined tag, as wide as an article by default. */
function undefinedTag(attributes: Readonly<Record<string, string>> = {}, width = 640, height = 511): HTMLElement {
  made += 1;
  const element = document.createElement(`ds-waiting-${made}`);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  Object.assign(element.style, { display: 'block', inlineSize: `${width}px`, blockSize: `${height}px` });
  element.textContent = 'Readable text';
  document.body.append(element);
  undo.push(() => element.remove());
  return element;
}

const textsOf = (element: HTMLElement): string[] =>
  [...element.shadowRoot!.querySelectorAll('text')].map(({ textContent }) => textContent ?? '');

describe('the first picture of an element that is not upgraded yet', () => {
  afterEach(() => {
    for (const step of undo.splice(0)) step();
  });

  it('shows the initial state with a title and an accessible name', async () => {
    const element = undefinedTag({ servers: '3', names: 'Ann,Bob,Cid' });
    await showRing(element);
    const surface = element.shadowRoot!.querySelector('svg')!;
    assert.equal(surface.getAttribute('role'), 'img');
    assert.equal(surface.getAttribute('aria-label'), 'Consistent hashing');
    assert.ok(surface.querySelectorAll('path').length > 20);
    assert.ok(textsOf(element).includes('Consistent hashing'));
    assert.ok(
      textsOf(element).some((text) => text === 'Ann'),
      textsOf(element).join(),
    );
  });

  it('draws the bodies that its markup names', async () => {
    const [plain, shop] = [undefinedTag(), undefinedTag({ bodies: 's1=shop' })];
    await showRing(plain);
    await showRing(shop);
    assert.notEqual(shop.shadowRoot!.innerHTML, plain.shadowRoot!.innerHTML);
  });

  it('is positioned like the diagram, ignoring the padding for fallback text', async () => {
    const element = undefinedTag();
    Object.assign(element.style, { boxSizing: 'border-box', padding: '24px 10.5px' });
    await showRing(element);
    const box = element.getBoundingClientRect();
    const picture = element.shadowRoot!.querySelector('svg')!.getBoundingClientRect();
    assert.deepEqual([picture.x, picture.y, picture.width], [box.x, box.y, box.width]);
  });

  it('parses attributes like the element, with defaults for invalid values', async () => {
    const one = undefinedTag({ servers: 'many' });
    const other = undefinedTag();
    await showRing(one);
    await showRing(other);
    assert.equal(one.shadowRoot!.innerHTML, other.shadowRoot!.innerHTML);
    const more = undefinedTag({ servers: '7' });
    await showRing(more);
    assert.notEqual(more.shadowRoot!.innerHTML, other.shadowRoot!.innerHTML);
  });

  it("uses the page's colours and the requested theme", async () => {
    const element = undefinedTag({ theme: 'light' });
    element.style.setProperty('--ds-surface', '#fedcba');
    await showRing(element);
    assert.equal(element.shadowRoot!.querySelector('.panel stop:last-child')!.getAttribute('stop-color'), '#fedcba');
  });

  it('takes its theme from its surface, if none is requested', async () => {
    for (const [surface, theme] of [
      ['#05060a', 'dark'],
      ['ivory', 'light'],
    ] as const) {
      const elements = [undefinedTag({}), undefinedTag({ theme })];
      for (const element of elements) {
        element.style.setProperty('--ds-surface', surface);
        await showRing(element);
      }
      assert.equal(elements[0]!.shadowRoot!.innerHTML, elements[1]!.shadowRoot!.innerHTML);
    }
  });

  it('is skipped if only the element can compute the initial state', async () => {
    const known: readonly Readonly<Record<string, string>>[] = [
      { time: '2s' },
      { src: 'run.json' },
      { sync: 'other' },
      { scenario: 'server-leaves', time: '5s' },
    ];
    for (const attributes of known) {
      const element = undefinedTag(attributes);
      await showRing(element);
      assert.equal(element.shadowRoot, null, JSON.stringify(attributes));
    }
    const acted = undefinedTag({ scenario: 'default' });
    const at = document.createElement('ds-at');
    at.setAttribute('time', '0');
    at.setAttribute('do', 'add');
    acted.append(at);
    await showRing(acted);
    assert.equal(acted.shadowRoot, null);
    at.setAttribute('time', '1s');
    await showRing(acted);
    assert.ok(acted.shadowRoot);
  });

  it('is skipped if a timed child may replace the faults of the built-in story', async () => {
    const element = undefinedTag();
    element.innerHTML = '<ds-at time="1s" do="crash s1"></ds-at>';
    await showRing(element);
    assert.equal(element.shadowRoot, null);
  });

  it('is skipped if only the element has the picture that is asked for', async () => {
    const { show } = await import('../../../src/elements/message-queue/message-queue.loading.ts');
    const [lag, whole] = [undefinedTag({ picture: 'lag' }), undefinedTag({ picture: 'Whole' })];
    await Promise.all([show(lag), show(whole)]);
    assert.deepEqual([lag.shadowRoot !== null, whole.shadowRoot !== null], [false, true]);
  });

  it('says the settings of a tag whose story acts during its warm-up', async () => {
    const { show } = await import('../../../src/elements/load-balancer/load-balancer.loading.ts');
    const element = undefinedTag({ sticky: '' });
    await show(element);
    assert.match(element.shadowRoot!.textContent, /sticky sessions/);
  });

  it('shows the brokers of a message-queue tag that is about them', async () => {
    const { show } = await import('../../../src/elements/message-queue/message-queue.loading.ts');
    const [brokers, other] = [undefinedTag({ acks: '1' }), undefinedTag({ picture: 'replicas' })];
    await Promise.all([show(brokers), show(other)]);
    assert.match(brokers.shadowRoot!.textContent, /Broker 3/);
    assert.equal(other.shadowRoot, null);
  });

  it('has no heading if the diagram has none', async () => {
    for (const element of [undefinedTag({ minimal: '' }), undefinedTag({ hide: 'heading' })]) {
      await showRing(element);
      assert.ok(!textsOf(element).includes('Consistent hashing'));
    }
  });

  it('is skipped if the element is too small', async () => {
    const element = undefinedTag({}, 80, 60);
    await showRing(element);
    assert.equal(element.shadowRoot, null);
  });

  it('shares no id with the live picture that takes over, and refers only to its own', async () => {
    const element = undefinedTag({ view: '2d', paused: '' });
    await showRing(element);
    const root = element.shadowRoot!;
    const first = root.querySelector('svg')!;
    const idsIn = (parent: ParentNode): string[] => [...parent.querySelectorAll('[id]')].map(({ id }) => id);
    const used = [...first.innerHTML.matchAll(/(?:url\(|href=")#([\w-]+)/g)].map(([, id]) => id!);
    assert.ok(used.length > 0 && used.every((id) => idsIn(first).includes(id)));

    let atHandOver: string[] = [];
    first.remove = () => {
      atHandOver = idsIn(root);
      Element.prototype.remove.call(first);
    };
    const { DsHashRing } = await import('../../../src/elements/hash-ring/ds-hash-ring.ts');
    customElements.define(element.localName, class extends DsHashRing {});
    await (element as InstanceType<typeof DsHashRing>).ready;
    assert.ok(atHandOver.length > 1.5 * idsIn(first).length, 'both pictures were there');
    assert.deepEqual(
      atHandOver.filter((id, at) => atHandOver.indexOf(id) !== at),
      [],
    );
  });

  it('draws only the marks whose renderers it lists', async () => {
    const kinds = new Set(ring.marks.flatMap((marks) => marks.kinds));
    assert.ok(!kinds.has('links'));
    const bare: FirstPicture<never, never> = { ...(ring as unknown as FirstPicture<never, never>), marks: [] };
    const element = undefinedTag();
    await showFirstPicture(element, bare);
    const whole = undefinedTag();
    await showRing(whole);
    // The ground needs no renderer, so look for a rack and for the outline of an arc.
    const marksIn = ({ shadowRoot }: Element) =>
      ['use', 'svg > g path[stroke]'].map((mark) => shadowRoot!.querySelector(mark) !== null);
    assert.deepEqual(
      [marksIn(element), marksIn(whole)],
      [
        [false, false],
        [true, true],
      ],
    );
  });
});
