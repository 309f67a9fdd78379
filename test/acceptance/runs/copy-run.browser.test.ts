/** Copying a run as markup or as a URL. */
import { toBase64Url } from '../../../src/story/run/snapshot.ts';
import { assert } from '../../assert.ts';
import { conceptOf, goldenRuns, slugs } from '../../golden.ts';
import { pairs } from '../../sample.ts';
import {
  clear,
  elements,
  figureIn,
  forgetWarnings,
  isRepresentative,
  messagesOf,
  put,
  representatives,
  until,
  warningsOf,
} from '../support.ts';
import type { Figure } from '../support.ts';

/** Adds the markup to the page and returns its diagram once it is ready. */
async function pasted(markup: string): Promise<Figure> {
  const figure = figureIn(put(markup));
  await figure.ready;
  return figure;
}

async function arrived(figure: Figure, timeMs: number): Promise<void> {
  await until(() => figure.currentTime === timeMs, `${timeMs} ms`);
}

describe('a copied run', () => {
  afterEach(() => {
    clear();
    history.replaceState(null, '', location.href.split('#', 1)[0]);
  });

  for (const slug of slugs.filter((slug) => isRepresentative(`ds-${slug}`)))
    it(`of ${slug} reproduces the same run, time and actions from markup`, async () => {
      const runs = await goldenRuns(slug);
      for (const { scenario, seed, acts } of [...runs.filter((run) => run.acts.length > 0), ...runs.slice(-1)]) {
        const figure = await pasted(
          `<ds-${slug} paused view="2d" scenario="${scenario}" seed="${seed}" label="A &lt;b&gt; &quot;c&quot;">Words before</ds-${slug}>`,
        );
        for (const { timeMs, action, target, args } of acts) {
          figure.seek(timeMs);
          await arrived(figure, timeMs);
          assert.deepEqual(figure.act(action, target, args), { ok: true }, `${slug} ${scenario}: ${action}`);
        }
        const end = Math.min(figure.duration, (acts.at(-1)?.timeMs ?? 0) + 1234.567);
        figure.seek(end);
        await arrived(figure, end);
        const markup = await figure.toHtml();
        const lines = markup.split('\n');
        assert.match(lines[0] ?? '', /^<script [^>]*src="[^"]+" data-version="0\.1\.0"><\/script>$/);
        assert.match(lines[2] ?? '', new RegExp(`^<ds-${slug} [^\\n]*>$`));
        assert.equal(lines[3], 'Words before');
        const copy = await pasted(lines.slice(2).join('\n'));
        await arrived(copy, end);
        assert.equal(copy.snapshot().hash, figure.snapshot().hash, `${slug} ${scenario}\n${markup}`);
        assert.equal(copy.label, figure.label);
        assert.deepEqual(messagesOf(copy), [], markup);
        clear();
      }
    });

  for (const { tag, node } of elements) {
    it(`of <${tag}> includes every accepted action with its arguments`, async () => {
      const { actions } = await conceptOf(tag.slice(3));
      const figure = await pasted(`<${tag} scenario="default" paused view="2d" seed="8"></${tag}>`);
      let done = 0;
      for (const { action, needs, verb, input } of actions) {
        figure.seek(figure.currentTime + 61.003);
        // Without `add`, a second cut gets a warning, which can arrive during the next test.
        const args =
          needs === 'text'
            ? { [input?.argument ?? 'key']: action === 'write' || action === 'lookup' ? 'a="1"; \'b\'' : '1' }
            : { ...verb?.args, ...(action === 'cut' && { add: false }) };
        if (
          figure.act(
            action,
            needs === 'node' ? (verb?.target ?? node) : verb?.target,
            args as Parameters<Figure['act']>[2],
          ).ok
        )
          done += 1;
      }
      assert.ok(done >= Math.min(3, actions.length), `${done} were taken`);
      figure.seek(figure.currentTime + 700);
      const markup = await figure.toHtml();
      assert.equal(markup.match(/<ds-at /g)?.length, done, markup);
      const copy = await pasted(markup.split('\n').slice(2).join('\n'));
      assert.equal(copy.snapshot().hash, figure.snapshot().hash, markup);
    });
  }

  for (const { tag, node, name } of representatives) {
    it(`of <${tag}> keeps its script, notes and actions after the playhead, with names resolved to ids`, async () => {
      const figure = await pasted(
        `<${tag} paused view="2d" time="500ms"><ds-at time="400ms" do="crash" target="${node}"></ds-at><ds-note time="0" until="1s">Here</ds-note></${tag}>`,
      );
      figure.seek(900);
      assert.equal(figure.act('recover', name).ok, true);
      figure.seek(700);
      const { hash } = figure.snapshot();
      const markup = await figure.toHtml();
      assert.ok(markup.includes(`<ds-at time="400ms" do="crash" target="${node}"></ds-at>`), markup);
      assert.ok(markup.includes(`<ds-at time="900ms" do="recover" target="${node}"></ds-at>`), markup);
      assert.ok(markup.includes('<ds-note time="0" until="1s">Here</ds-note>'), markup);
      const copy = await pasted(markup.split('\n').slice(2).join('\n'));
      await arrived(copy, 700);
      assert.equal(copy.snapshot().hash, hash);
      copy.seek(1500);
      figure.seek(1500);
      assert.equal(copy.snapshot().hash, figure.snapshot().hash, 'and later too');
    });
  }

  it('includes settings that were changed mid-run', async () => {
    const figure = await pasted(
      '<ds-raft-cluster scenario="default" paused view="2d" time="300ms" nodes="3"></ds-raft-cluster>',
    );
    figure.setAttribute('latency', '30ms');
    figure.setAttribute('loss', '5%');
    await figure.updateComplete;
    figure.seek(800);
    const markup = await figure.toHtml();
    assert.match(markup, /<ds-raft-cluster [^>]*nodes="3"/);
    assert.match(markup, /<ds-at time="300ms" do="set" name="latency" value="30"><\/ds-at>/);
    const copy = await pasted(markup.split('\n').slice(2).join('\n'));
    assert.equal(copy.snapshot().hash, figure.snapshot().hash, markup);
  });

  it('is refused in each form that could not be opened again', async () => {
    const figure = await pasted('<ds-hash-ring id="ring" scenario="none" paused view="2d"></ds-hash-ring>');
    const pace = { time: 0, action: 'pace', target: '100', by: 'user' } as const;
    const withActions = (length: number, more = {}) =>
      figure.restore({ ...figure.snapshot(), actions: Array.from({ length }, () => ({ ...pace, ...more })) });

    await withActions(256);
    const copy = await pasted((await figure.toHtml()).split('\n').slice(2).join('\n'));
    assert.deepEqual([copy.snapshot().actions.length, messagesOf(copy)], [256, []]);
    await withActions(1, { args: { text: 'a'.repeat(4097) } });
    await assert.rejects(figure.toHtml(), /longer than the 4096 characters/);

    await withActions(2000);
    await assert.rejects(figure.toHtml(), /2000 actions and notes, but HTML holds at most 256/);
    assert.throws(() => figure.permalink(), /64 KB that a link holds/);
    assert.equal(await copy.restore(figure.export() as never), true);
    figure.act('add');
    assert.throws(() => figure.export(), /2001 actions, but a saved run holds at most 2000/);
  });

  it('opens from a URL in the element with the same id, even an id with special characters', async () => {
    const figure = await pasted('<ds-hash-ring id="my ring ü" paused view="2d" time="2s"></ds-hash-ring>');
    figure.act('crash', 's2');
    const { hash } = figure.snapshot();
    const address = figure.permalink();
    clear();
    history.replaceState(null, '', address);
    const opened = await pasted('<ds-hash-ring id="my ring ü" paused view="2d"></ds-hash-ring>');
    await arrived(opened, 2000);
    assert.equal(opened.snapshot().hash, hash);
    assert.deepEqual(messagesOf(opened), []);
  });

  it('warns if part of the URL is unusable, and still seeks to the saved time', async () => {
    const figure = await pasted(
      '<ds-hash-ring id="ring" scenario="default" paused view="2d" time="2s" servers="7"></ds-hash-ring>',
    );
    figure.act('crash', 's2');
    const saved = figure.snapshot();
    clear();
    for (const bad of [
      { actions: saved.actions.map((action) => ({ ...action, target: 's99' })) },
      { actions: [{ action: 'explode', time: 3, by: 'user' }] },
      { config: { ...saved.config, servers: 'many' } },
      { seed: {} },
      { hash: '0'.repeat(16) },
    ]) {
      forgetWarnings();
      history.replaceState(
        null,
        '',
        `#ds-ring=${btoa(JSON.stringify({ ...saved, ...bad }))
          .replace(/\+/g, '-')
          .replace(/\//g, '_')
          .replace(/=+$/, '')}`,
      );
      const lines = await warningsOf(async () => {
        const opened = await pasted('<ds-hash-ring id="ring" paused view="2d"></ds-hash-ring>');
        await arrived(opened, 2000);
        await until(() => messagesOf(opened).length > 0, JSON.stringify(bad));
        assert.match(messagesOf(opened).join(), /Part of the saved run could not be used/);
      });
      assert.equal(lines.length, 1);
      clear();
    }
  });

  it('blames a different result on a rule change only if the revision differs', async () => {
    const tags = ['ds-message-queue', 'ds-service-mesh'];
    for (const tag of tags) {
      const markup = `<${tag} id="saved" paused view="2d"></${tag}>`;
      history.replaceState(null, '', '#');
      const figure = await pasted(markup);
      await figure.seek(200);
      const { revision = 0, ...old } = figure.snapshot();
      clear();
      const hash = '0'.repeat(16);
      const cases = [
        [old, /^$/],
        [{ ...old, hash }, /rules were corrected after this run was saved/],
        [{ ...old, hash, revision: revision + 1 }, /saved with newer simulation rules/],
        [{ ...old, hash, revision }, /could not be used/],
        [{ ...old, hash, config: { ...old.config, latency: 'soon' } }, /could not be used/],
      ] as const;
      for (const [[saved, expected]] of pairs(cases, tags, 'revisions').filter(([, each]) => each === tag)) {
        forgetWarnings();
        history.replaceState(null, '', `#ds-saved=${toBase64Url(JSON.stringify(saved))}`);
        await warningsOf(async () => {
          const opened = await pasted(markup);
          await arrived(opened, 200);
          await until(() => expected.test(messagesOf(opened).join()), `${tag}: ${expected}`);
          assert.equal(opened.snapshot().hash, old.hash);
        });
        clear();
      }
    }
  });

  it('reports a URL that is corrupt or from another element or version, and loads what it can', async () => {
    const figure = await pasted(
      '<ds-hash-ring id="ring" scenario="default" paused view="2d" time="2s"></ds-hash-ring>',
    );
    const { hash, ...rest } = figure.snapshot();
    figure.seek(0);
    const usual = figure.snapshot().hash;
    clear();
    const base64 = (value: object): string =>
      btoa(JSON.stringify(value)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
    const cases: readonly (readonly [string, RegExp, string])[] = [
      ['%%%', /saved run in the URL cannot be read.*corrupt.*showing the default run/, usual],
      ['bm90aGluZw', /not JSON/, usual],
      [base64({ ...rest, hash, tag: 'ds-raft-cluster' }), /for <ds-raft-cluster>, not <ds-hash-ring>/, usual],
      [base64({ ...rest, hash, config: 3 }), /missing config/, usual],
      [base64({ ...rest, hash, scenario: 'zzz' }), /unknown scenario zzz/, usual],
      [base64({ ...rest, hash, time: 1e15 }), /time is out of range/, usual],
      [
        base64({ ...rest, hash, version: '7.3.1' }),
        /saved by version 7\.3\.1 and is replayed by version 0\.1\.0/,
        hash,
      ],
    ];
    for (const [code, message, expected] of cases) {
      forgetWarnings();
      history.replaceState(null, '', `#ds-ring=${code}`);
      const lines = await warningsOf(async () => {
        const opened = await pasted('<ds-hash-ring id="ring" scenario="default" paused view="2d"></ds-hash-ring>');
        await opened.updateComplete;
        assert.equal(messagesOf(opened).length, 1, code);
        assert.match(messagesOf(opened)[0] ?? '', message);
        if (expected === hash) await arrived(opened, 2000);
        assert.equal(opened.snapshot().hash, expected);
      });
      assert.equal(lines.length, 1);
      clear();
    }
  });
});
