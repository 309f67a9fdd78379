/** The editor writes most edits into the running diagram. The result must be what a reader of the new text would get. */
import type { Diagram } from '../../src/preview/story-lines.ts';
import { assert } from '../assert.ts';
import { emulateMedia } from '../driver.ts';
import { sample } from '../sample.ts';
import { frames, until } from '../until.ts';
import { closeDraftOf, differsOnlyInCaptions, gallery, plainMermaid, roughDraftOf } from './in-place.ts';
import type { Figure } from './in-place.ts';
import { closePreviews, openPreview } from './preview.ts';

type Opened = Awaited<ReturnType<typeof openPreview>>;

const figuresWith = (tag: string): Figure[] => gallery.filter((figure) => figure.tag === tag);

/** Scripts and systems have rewrites of their own, and get more turns than the other tags. */
const sampleSizes: Record<string, number> = { 'ds-script': 4, 'ds-system': 2 };

/** `in-place.test.ts` compares the sessions of all figures. */
const figures = [...new Set(gallery.map(({ tag }) => tag))].flatMap((tag) =>
  sample(figuresWith(tag), sampleSizes[tag] ?? 1, tag),
);

/** Another figure that the same element can be edited from, or else the figure itself. */
function figureBefore(figure: Figure): Figure {
  const others = figuresWith(figure.tag);
  return others.includes(figure) ? others.at(others.indexOf(figure) - 1)! : figure;
}

const boxOf = (element: Element): string => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return [x, y, width, height].map(Math.round).join();
};

/** Everything that is drawn or written in a shadow tree. The painter reuses elements, so their order may differ. */
const shownIn = ({ shadowRoot }: Element): string[] =>
  [...(shadowRoot?.querySelectorAll('.root, .stage, .node, svg :is(path, text), :is(p, span, b, dd, button)') ?? [])]
    .filter((each) => each.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
    .map((each) => `${each.localName} ${boxOf(each)} ${each.childElementCount > 0 ? '' : each.textContent}`)
    .sort();

function stateOf({ one }: Opened) {
  const diagram = one('[data-preview]');
  const { notes, duration, playing, offsetHeight } = diagram;
  const shown = [diagram, ...diagram.querySelectorAll('ds-sequence, ds-chart')].flatMap(shownIn);
  return { run: diagram.snapshot(), notes, duration: String(duration), playing, offsetHeight, shown };
}

async function pressSwitch(diagram: Diagram): Promise<void> {
  await diagram.updateComplete;
  const control = diagram.shadowRoot!.querySelector<HTMLElement>('[role=switch]');
  control?.click();
  if (control) await until(() => diagram.engine.session.varied, 'the other position of the switch');
}

describe('an edited gallery figure equals a fresh one', () => {
  let [edited, fresh]: Opened[] = [];

  before(async () => {
    // Labels rest where a transition has carried them, so only pictures without one can be compared.
    await emulateMedia({ reducedMotion: 'reduce' });
    [edited, fresh] = await Promise.all(
      [0, 1].map(() => openPreview('<ds-hash-ring></ds-hash-ring>', { width: 440, height: 900 })),
    );
    // Only a diagram in view is painted.
    for (const { host } of [edited!, fresh!]) host.style.cssText = 'position:fixed;inset:0 auto auto 0';
  });
  after(async () => {
    closePreviews();
    await emulateMedia({ reducedMotion: 'no-preference' });
  });

  /** Captions, checks and charts arrive in their own time, in both previews. */
  async function assertEqual(): Promise<void> {
    for (let tries = 0; tries < 30; await frames(++tries))
      if (JSON.stringify(stateOf(edited!)) === JSON.stringify(stateOf(fresh!))) return;
    const [one, other] = [stateOf(edited!), stateOf(fresh!)];
    const extra = (own: string[], others: string[]) => own.filter((each) => !others.includes(each));
    assert.deepEqual(extra(one.shown, other.shown), extra(other.shown, one.shown));
    assert.equal(JSON.stringify(one), JSON.stringify(other));
  }

  for (const [turn, figure] of [...figures, ...plainMermaid].entries())
    it(figure.name, async () => {
      const { tag } = figure;
      const html = await figure.html();
      // `Preview.show()` would wait for a pause in the typing.
      const show = ({ preview }: Opened, text: string, startsOver = false) =>
        preview.call('show', {
          html: text.replace(`<${tag}`, '$& view="2d" paused'),
          head: { lang: '', dir: '', title: '' },
          tags: [tag],
          startsOver,
          mayHold: false,
        });
      const hasControls = (opened: Opened): boolean =>
        !!opened.one(tag).shadowRoot?.querySelector('[aria-label^=More]');

      const earlier = roughDraftOf(await figureBefore(figure).html());
      await Promise.all([show(fresh!, html, true), show(edited!, earlier, true)]);
      const diagram = edited!.one(tag);
      await until(() => hasControls(edited!) && hasControls(fresh!), 'the controls');
      const draft = closeDraftOf(html, turn);
      await show(edited!, draft);
      // The next edit must forget this, unless it changes only the words of captions.
      if (!differsOnlyInCaptions(draft, html)) await pressSwitch(diagram);
      await edited!.preview.seek(0, (await fresh!.preview.state(0)).time);
      // A new element keeps the room for the sentence that it showed while its captions loaded.
      fresh!.one(tag).engine.session.edition += 1;
      fresh!.one(tag).requestUpdate();
      await show(edited!, html);
      assert.ok(diagram.isConnected);
      await assertEqual();

      const middleMs = Math.round((diagram.time + Math.min(diagram.duration, diagram.time + 30_000)) / 2);
      await Promise.all([edited!, fresh!].map(({ preview }) => preview.seek(0, middleMs)));
      await assertEqual();
    });
});
