/** Runs the slides recipe from the docs against a stub of reveal.js. */
import type { DsDiagram } from '../../../src/elements/base/diagram.ts';
import { assert } from '../../assert.ts';
import { until } from '../../until.ts';
import { leave, visitWritten } from '../visit.ts';

/** Like reveal.js, steps through slides and fragments in document order, marks them as visible and emits events. */
const standIn = `window.Reveal = {
  heard: new Map(), slide: null,
  on(name, callback) { this.heard.set(name, [...(this.heard.get(name) ?? []), callback]); },
  tell(name, event) { for (const callback of this.heard.get(name) ?? []) callback(event); },
  slides() { return [...document.querySelectorAll('.slides > section')]; },
  enter(slide) { for (const each of this.slides()) each.hidden = each !== slide; const previousSlide = this.slide; this.slide = slide; return { previousSlide, currentSlide: slide }; },
  initialize(config) { this.config = config; this.tell('ready', this.enter(this.slides()[0])); },
  next() {
    const fragment = this.slide.querySelector('.fragment:not(.visible)');
    if (fragment) { fragment.classList.add('visible'); this.tell('fragmentshown', { fragment, fragments: [fragment] }); return; }
    const slide = this.slide.nextElementSibling;
    if (slide) this.tell('slidechanged', this.enter(slide));
  },
  back() {
    const fragment = [...this.slide.querySelectorAll('.fragment.visible')].at(-1);
    if (fragment) { fragment.classList.remove('visible'); this.tell('fragmenthidden', { fragment, fragments: [fragment] }); return; }
    const slide = this.slide.previousElementSibling;
    if (slide) this.tell('slidechanged', this.enter(slide));
  },
};`;

interface Reveal {
  readonly config: { readonly maxScale: number };
  next(): void;
  back(): void;
}

describe('the slides recipe', () => {
  afterEach(leave);

  it("steps through a diagram's notes with the slides, forwards and backwards", async function () {
    const text = await (await fetch('/docs/presenting.md')).text();
    const [recipe] = [...text.matchAll(/```html\n([\s\S]*?)```/g)]
      .map((match) => match[1] ?? '')
      .filter((block) => block.startsWith('<!doctype'));
    assert.ok(recipe);
    const fetched = [...recipe.matchAll(/https:\/\/[^"]+/g)].map(([address]) => address);
    assert.equal(fetched.length, 3);
    assert.ok(fetched.every((address) => address.startsWith('https://cdn.jsdelivr.net/npm/reveal.js@5/dist/')));
    const local = recipe
      .replace(/<link [^>]*https:[^>]*>\n/g, '')
      .replace(/<script src="https:[^"]*"><\/script>/, () => `<script>${standIn}</script>`);
    assert.ok(!local.includes('https:'));
    const html = local.replace('<head>', '<head><base href="/docs/">');
    const visited = await visitWritten(html, { width: 1000, height: 760 });
    const view = visited.view as unknown as Window & {
      readonly Reveal: Reveal;
      readonly customElements: CustomElementRegistry;
    };
    const raft = visited.one<DsDiagram>('#raft');
    await until(() => view.customElements.get('ds-raft-cluster') !== undefined, 'the element');
    assert.equal(view.Reveal.config.maxScale, 1);
    assert.equal(visited.all('.fragment').length, 2);
    assert.equal(raft.playing, false, 'on a slide that is not shown');
    const seeks: number[] = [];
    raft.addEventListener('ds-seek', () => seeks.push(raft.currentTime));
    view.Reveal.next();
    await until(() => raft.playing, 'the slide plays');
    view.Reveal.next();
    await until(() => seeks.at(-1) === 440, 'the second note');
    view.Reveal.next();
    await until(() => seeks.at(-1) === 600, 'the third note');
    view.Reveal.back();
    await until(() => seeks.at(-1) === 440, 'the second again');
    view.Reveal.back();
    await until(() => seeks.at(-1) === 0, 'the first again');
    view.Reveal.back();
    assert.equal(raft.playing, false, 'left');
  });
});
