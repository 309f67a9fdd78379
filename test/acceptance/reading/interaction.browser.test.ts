/** Direct interaction with a diagram: inspecting, acting, drawing a cut, switching branches and copying the run. */
import { setViewport } from '@web/test-runner-commands';
import { assert } from '../../assert.ts';
import { unfold } from '../../base/menu.ts';
import { conceptOf, protocolSlugs, runOf } from '../../golden.ts';
import {
  clear,
  elements,
  figureIn,
  forgetWarnings,
  frames,
  inside,
  isRepresentative,
  messagesOf,
  put,
  representatives,
  show,
  until,
  warningsOf,
} from '../support.ts';
import type { Figure } from '../support.ts';

const key = (figure: Figure, name: string): void => {
  const root = inside(figure);
  const at = root.activeElement ?? root.querySelector('.node')!;
  at.dispatchEvent(new KeyboardEvent('keydown', { key: name, bubbles: true, composed: true, cancelable: true }));
};

function press(figure: Figure, name: string | RegExp): boolean {
  const found = [...inside(figure).querySelectorAll<HTMLElement>('button')].find(
    (each) =>
      each.offsetParent &&
      (typeof name === 'string'
        ? (each.getAttribute('aria-label') ?? each.textContent).trim() === name
        : name.test(each.textContent)),
  );
  found?.click();
  return found !== undefined;
}

const fields = (figure: Figure): readonly string[] =>
  [...inside(figure).querySelectorAll('.inspector .fields > div')].map((each) => each.textContent.trim());

/** Seeks forward until a message is in flight, and opens it in the inspector. */
async function toMessage(figure: Figure): Promise<boolean> {
  for (let step = 0; step < 40; step++) {
    figure.seek(figure.currentTime + figure.pace * 0.35);
    await frames(2);
    key(figure, 'm');
    if (!figure.engine.view.selection) continue;
    await frames(2);
    if (inside(figure).querySelector('.inspector')) return true;
  }
  return false;
}

function assertFitsThumb(sheet: HTMLElement, tag: string): void {
  assert.ok(sheet.matches('.more'));
  assert.ok(sheet.scrollWidth <= sheet.clientWidth, `${tag}: nothing is cut off sideways`);
  for (const each of sheet.querySelectorAll<HTMLElement>('button, select, input:not([type=checkbox]), label.check')) {
    if (!each.offsetParent || each.matches('.close')) continue;
    const { height } = each.getBoundingClientRect();
    assert.ok(height >= 40, `${tag}: ${each.textContent} is ${height} px high`);
  }
}

describe('a reader', () => {
  afterEach(clear);

  for (const { tag, node } of elements) {
    it(`can inspect a message in <${tag}>, drop it if supported, and get feedback`, async () => {
      const figure = await show(`<${tag} scenario="default" paused view="2d"></${tag}>`);
      assert.ok(await toMessage(figure), 'there is a message');
      assert.ok(fields(figure).length >= 2, fields(figure).join('; '));
      assert.ok(inside(figure).activeElement?.matches('.inspector'), 'the inspector has focus');
      const mark = inside(figure).querySelector<HTMLElement>('.spot')!;
      assert.ok(!mark.hidden && mark.getBoundingClientRect().width > 20, 'a ring marks it');
      const { actions } = await conceptOf(tag.slice(3));
      if (!actions.some(({ action }) => action === 'drop')) return;
      const acts: string[] = [];
      figure.addEventListener('ds-act', ({ detail }) => acts.push(`${detail.action} ${detail.by}`));
      assert.ok(press(figure, 'Delay'), 'Delay');
      await frames();
      assert.ok(press(figure, 'Drop'), 'Drop');
      await frames();
      assert.deepEqual(acts, ['delay user', 'drop user']);
      assert.ok(
        figure.events(0, figure.currentTime + 0.001).some(({ type }) => type === 'fault.drop'),
        'it is dropped',
      );
      await until(() => inside(figure).querySelector('.status.answer')?.textContent !== '', 'an answer');
    });

    it(`can select a link and an entry in <${tag}> if it has any, but cannot crash a node twice`, async () => {
      const figure = await show(`<${tag} scenario="default" paused view="2d"></${tag}>`);
      figure.seek(figure.pace * 6);
      await frames();
      for (const [letter, kind] of [
        ['l', 'link'],
        ['e', 'entry'],
      ] as const) {
        const seen: unknown[] = [];
        const select = (event: Event): void => void seen.push((event as CustomEvent).detail);
        figure.addEventListener('ds-select', select);
        key(figure, letter);
        await until(
          () => seen.length > 0 || /No l/.test(inside(figure).querySelector('.status')?.textContent ?? ''),
          `a ${kind}, or that there is none`,
        );
        await frames();
        figure.removeEventListener('ds-select', select);
        if (seen.length > 0) assert.ok(fields(figure).length >= 1, `${kind} ${JSON.stringify(seen)}`);
      }
      assert.ok(figure.act('crash', node).ok);
      assert.equal(figure.act('crash', node).ok, false);
    });
  }

  it('pauses playback by inspecting a message, and resumes it with Escape', async () => {
    const figure = await show('<ds-raft-cluster scenario="default" view="2d" time="400ms"></ds-raft-cluster>');
    await until(() => figure.currentTime > 405, 'the run goes');
    key(figure, 'm');
    assert.equal(figure.playing, false);
    await frames();
    key(figure, 'Escape');
    assert.equal(figure.playing, true);
  });

  it('still sees the fields of a message that no longer exists', async () => {
    const figure = await show('<ds-raft-cluster paused view="2d"></ds-raft-cluster>');
    assert.ok(await toMessage(figure));
    const before = fields(figure);
    figure.seek(figure.currentTime + 5000);
    await frames();
    assert.deepEqual(fields(figure).slice(0, before.length), before);
    assert.match(fields(figure).at(-1) ?? '', /no longer exists/);
    assert.ok(inside(figure).querySelector<HTMLElement>('.spot')!.hidden, 'nothing is marked');
    const buttons = [...inside(figure).querySelectorAll('.inspector .tiles button')];
    assert.deepEqual(
      buttons.map((each) => each.getAttribute('aria-disabled')),
      ['true', 'true'],
    );
  });

  for (const slug of [
    'raft-cluster',
    'cap-theorem',
    'replication',
    'network-partition',
    'message-queue',
    'load-balancer',
  ]) {
    it(`gets the same partition of <ds-${slug}> by drawing a cut as by choosing groups`, async () => {
      const figure = await show(`<ds-${slug} scenario="default" paused view="2d"></ds-${slug}>`);
      figure.seek(figure.pace * 2);
      await frames(4);
      const layer = inside(figure).querySelector<HTMLElement>('.nodes')!;
      const box = layer.getBoundingClientRect();
      const send = (type: string, x: number, y: number): void =>
        void layer.dispatchEvent(
          new PointerEvent(type, {
            clientX: box.left + x,
            clientY: box.top + y,
            pointerId: 1,
            isPrimary: true,
            pointerType: 'mouse',
            button: 0,
            shiftKey: true,
            bubbles: true,
          }),
        );
      const concept = await conceptOf(slug);
      const { state } = runOf(concept, { scenario: 'default', seed: '1' }).timeline;
      const sides = concept.actions.find(({ needs }) => needs === 'groups')?.sides?.(state) ?? concept.nodes(state);
      const buttons = [...inside(figure).querySelectorAll<HTMLElement>('.node')]
        .filter((each) => sides.includes(each.dataset['id'] ?? ''))
        .map((each) => each.getBoundingClientRect());
      const widestGap = (all: number[]) =>
        all
          .sort((a, b) => a - b)
          .slice(1)
          .map((at, n) => ({ width: at - all[n]!, middle: (at + all[n]!) / 2 }))
          .sort((a, b) => b.width - a.width)[0]!;
      const x = widestGap(buttons.map(({ left, right }) => (left + right) / 2 - box.left));
      const y = widestGap(buttons.map(({ top, bottom }) => (top + bottom) / 2 - box.top));
      // Servers that stand in one column need a horizontal line.
      const along = (share: number): [number, number] =>
        x.width > 10 ? [x.middle, share * box.height] : [share * box.width, y.middle];
      const done: { readonly action: string; readonly args?: unknown; readonly target?: string }[] = [];
      figure.addEventListener('ds-act', ({ detail }) => done.push(detail));
      send('pointermove', ...along(0.01));
      await until(() => inside(figure).querySelector('.cutline') !== null, 'a line to draw with');
      send('pointerdown', ...along(0.01));
      send('pointermove', ...along(0.5));
      send('pointermove', ...along(0.99));
      assert.ok(inside(figure).querySelector('.cutline path')!.getAttribute('d'), 'the line is seen');
      send('pointerup', ...along(0.99));
      assert.equal(done[0]?.action, 'cut', JSON.stringify(done));
      const groups = String((done[0]?.args as { readonly groups?: string } | undefined)?.groups ?? '');
      assert.match(groups, /^[\w,-]+\|[\w,-]+$/);
      assert.ok(
        figure.events(0, figure.currentTime + 0.001).some(({ type }) => type === 'fault.cut'),
        'it is cut',
      );
      const { hash } = figure.snapshot();
      const other = await show(`<ds-${slug} scenario="default" paused view="2d"></ds-${slug}>`);
      other.seek(other.pace * 2);
      press(other, 'More actions');
      await unfold(inside(other));
      await frames();
      const far = groups.split('|')[1]!.split(',');
      const boxes = inside(other).querySelectorAll<HTMLElement>('.sheet.more label.check input');
      for (const id of far) boxes[sides.indexOf(id)]!.click();
      await frames();
      const sheet = inside(other).querySelector('.sheet.more')!;
      [...sheet.querySelectorAll<HTMLButtonElement>('.fold .group button')]
        .find((each) => each.textContent.trim() === 'Cut')!
        .click();
      // Links to nodes that belong to neither side are cut individually.
      for (const { action, target } of done.slice(1)) assert.ok(other.act(action, target).ok);
      assert.equal(other.snapshot().hash, hash, groups);
    });
  }

  it('can switch between the branches that actions created', async () => {
    const figure = await show('<ds-hash-ring scenario="default" paused view="2d" time="4s"></ds-hash-ring>');
    figure.act('crash', 's2');
    figure.seek(2000);
    figure.act('crash', 's3');
    figure.seek(3000);
    const hashes = new Map([[figure.branch, figure.snapshot().hash]]);
    await frames();
    press(figure, 'More actions');
    await unfold(inside(figure));
    await frames();
    const rows = (): HTMLElement[] => [...inside(figure).querySelectorAll<HTMLElement>('.branch')];
    assert.equal(rows().length, figure.branches.length);
    const pressed = rows().findIndex((row) => row.getAttribute('aria-pressed') === 'true');
    assert.ok(pressed >= 0);
    const [from] = [figure.branch];
    rows()[pressed === 0 ? 1 : 0]!.click();
    await frames();
    assert.notEqual(figure.branch, from);
    hashes.set(figure.branch, figure.snapshot().hash);
    assert.notEqual([...hashes.values()][0], [...hashes.values()][1]);
    rows()[pressed]!.click();
    await frames();
    assert.equal(figure.branch, from);
    assert.equal(figure.snapshot().hash, hashes.get(from));
  });

  it('can copy a run with its actions from the menu, and the copy has the same hash', async () => {
    const texts: string[] = [];
    Object.defineProperty(navigator, 'clipboard', {
      configurable: true,
      value: {
        write: async ([item]: ClipboardItem[]) => void texts.push(await (await item!.getType('text/plain')).text()),
      },
    });
    try {
      for (const { tag, node } of representatives) {
        const figure = await show(`<${tag} paused view="2d" seed="5" id="figure-of-a-run"></${tag}>`);
        figure.seek(figure.pace * 3);
        assert.ok(figure.act('crash', node).ok, tag);
        figure.seek(figure.pace * 5 + 0.001);
        press(figure, 'More actions');
        await unfold(inside(figure));
        await frames();
        texts.length = 0;
        assert.ok(press(figure, 'Copy HTML') && press(figure, 'Copy link'), tag);
        await until(() => texts.length === 2, 'both are copied');
        const markup = texts.find((text) => text.startsWith('<script'))!;
        const copy = figureIn(put(markup.split('\n').slice(2).join('\n')));
        await copy.ready;
        await until(() => copy.currentTime === figure.currentTime, 'the same moment');
        assert.equal(copy.snapshot().hash, figure.snapshot().hash, markup);
        assert.match(texts.find((text) => text.startsWith('http')) ?? '', /#ds-figure-of-a-run=[\w-]+$/);
        clear();
      }
    } finally {
      Reflect.deleteProperty(navigator, 'clipboard');
    }
  });

  it('sees a loading indicator, then the saved run, or an error and the default run', async () => {
    const saved = await show('<ds-raft-cluster paused view="2d" time="900ms" seed="9"></ds-raft-cluster>');
    const text = saved.export();
    const { hash } = saved.snapshot();
    const { fetch } = window;
    const answers: ((response: Response) => void)[] = [];
    window.fetch = () => new Promise((resolve) => answers.push(resolve));
    const badge = (figure: Figure): string | undefined => inside(figure).querySelector('.loading-badge')?.textContent;
    const busy = (figure: Figure): string | null => inside(figure).querySelector('.base')!.getAttribute('aria-busy');
    try {
      for (const [response, message] of [
        [new Response(text), null],
        [new Response('no run at all'), /not JSON/],
        [new Response('', { status: 404 }), /responded with 404/],
      ] as const) {
        clear();
        forgetWarnings();
        const lines = await warningsOf(async () => {
          const figure = figureIn(put('<ds-raft-cluster paused view="2d" src="/runs/one.json"></ds-raft-cluster>'));
          await until(() => figure.shadowRoot !== null && badge(figure) === 'Loading…', 'the indicator');
          assert.equal(busy(figure), 'true');
          const usual = figure.snapshot().hash;
          await until(() => answers.length > 0, 'the request');
          for (const answer of answers.splice(0)) answer(response.clone());
          await figure.ready;
          assert.equal(figure.snapshot().hash, message ? usual : hash);
          await until(() => busy(figure) === 'false', 'the end of loading');
          assert.equal(badge(figure), undefined);
          if (message) assert.match(messagesOf(figure).join(), message);
          else assert.deepEqual(messagesOf(figure), []);
        });
        assert.equal(lines.length, message ? 1 : 0);
      }
    } finally {
      window.fetch = fetch;
    }
  });
});

describe('a reader with a low window', () => {
  afterEach(() => setViewport({ width: 800, height: 600 }));
  afterEach(clear);

  for (const { tag } of elements)
    it(`can see the whole stage of <${tag}> on a phone with the inspector, menu or table open, and gets menu controls at least 40 px high`, async () => {
      // A protocol's stage and the smallest panel need nearly 700 px. In a lower window, the inspector lies over the stage.
      if (protocolSlugs.includes(tag.slice(3))) await setViewport({ width: 800, height: 720 });
      for (const style of isRepresentative(tag) ? ['', '--ds-compact:1;height:230px'] : ['']) {
        const figure = await show(`<${tag} paused view="2d" style="${style}"></${tag}>`, 360);
        figure.seek(figure.pace * 5.3);
        await frames();
        const root = inside(figure);
        const apart = (what: string): HTMLElement => {
          const panel = [...root.querySelectorAll<HTMLElement>('.sheet, .table[open]')].at(-1);
          assert.ok(panel, `${tag} ${what}`);
          const box = panel.getBoundingClientRect();
          const stage = root.querySelector('.stage')!.getBoundingClientRect();
          assert.ok(
            box.top >= stage.bottom - 1 || box.left >= stage.right || box.right <= stage.left,
            `${tag} ${style}: ${what} leaves the picture free`,
          );
          assert.ok(box.right <= innerWidth && box.bottom <= innerHeight + 1, `${tag} ${style}: ${what} is in sight`);
          return panel;
        };
        root.querySelector<HTMLElement>('.node:not(.crowded)')!.click();
        await frames();
        const inspector = apart('the inspector');
        const first = inspector.querySelector('.wrap .button');
        if (first)
          assert.ok(
            first.getBoundingClientRect().bottom < inspector.getBoundingClientRect().top + 100,
            `${tag}: actions`,
          );
        key(figure, 'Escape');
        press(figure, 'More actions');
        await unfold(inside(figure));
        await frames();
        const sheet = apart('the sheet');
        if (style === '') assertFitsThumb(sheet, tag);
        press(figure, 'Data table');
        await frames();
        apart('the table');
        clear();
      }
    });
});
