/** `picture` and `minimal` on a page. */
import { define } from '../../../src/elements/base/page/define.ts';
import { Page } from '../../../src/elements/base/page/page.ts';
import { DsRaftCluster } from '../../../src/elements/raft-cluster/ds-raft-cluster.ts';
import { assert } from '../../assert.ts';
import { HandFrames } from '../../base/frames.ts';
import { clear, forgetWarnings, inside, messagesOf, put, show, until, warningsOf } from '../support.ts';
import type { Figure } from '../support.ts';

const frames = new HandFrames();
const page = new Page(document, () => Promise.reject(new Error('These tests are in 2D.')), frames);

/** Draws only when the test advances frames. */
class DsStepped extends DsRaftCluster {
  static override page(): Page {
    return page;
  }
}
define('ds-stepped', DsStepped);

const raft = (attributes: string): string =>
  `<ds-raft-cluster id="raft" scenario="default" nodes="3" time="190ms" paused view="2d" ${attributes}></ds-raft-cluster>`;
const words = (figure: Figure): string => inside(figure).querySelector('.stage')!.textContent!;

/** A server's spoken description names its term in every picture, so only a badge shows that terms are drawn. */
const hasTermBadge = (figure: Figure): boolean =>
  [...inside(figure).querySelectorAll('.stage b')].some(({ textContent }) => textContent === 'term 1');

describe('a named picture', () => {
  afterEach(() => {
    clear();
    forgetWarnings();
  });

  it('does not change the run, and is kept in copied HTML', async () => {
    const figure = await show(raft('picture="Election"'));
    figure.minimal = true;
    const { hash } = figure.snapshot();
    assert.equal(figure.picture, 'election');
    assert.match(await figure.toHtml(), /<ds-raft-cluster [^>]*picture="election" minimal/);
    figure.picture = 'logs';
    await figure.updateComplete;
    assert.deepEqual([figure.snapshot().hash, figure.currentTime], [hash, 190]);
  });

  it('moves the nodes to their new places when it changes', async () => {
    const markup = raft('picture="election" camera="still"').replaceAll('ds-raft-cluster', 'ds-stepped');
    const figure = put(markup).firstElementChild as DsStepped;
    const place = (): number => {
      frames.pass(1);
      const box = [...(inside(figure as Figure)?.querySelectorAll('.node') ?? [])].at(-1)?.getBoundingClientRect();
      return box ? Math.abs(box.left - box.top) : NaN;
    };
    await until(() => place() > 0, 'the nodes');
    // The code for motion loads after the first paint.
    await until(() => {
      figure.picture = figure.picture === 'whole' ? 'membership' : 'whole';
      return new Set(Array.from({ length: 60 }, place)).size > 10;
    }, 'many places on the way');
  });

  it('of a reading step replaces that of the diagram', async () => {
    const step = '<p data-ds-for="raft" data-ds-time="190ms" data-ds-until="190ms" data-ds-picture="whole">All</p>';
    const alone = await show(raft('picture="election"'));
    await until(() => /Server 1/.test(words(alone)), 'the names');
    assert.ok(!hasTermBadge(alone), 'an election omits the terms');
    clear();
    const figure = await show(raft('picture="election"') + step);
    await until(() => hasTermBadge(figure), 'the terms');
  });

  it('is reported while an attribute takes the system beyond its limit', async () => {
    await warningsOf(async () => {
      const figure = await show(raft('picture="election"'));
      figure.setAttribute('nodes', '5');
      await until(
        () => /up to three servers \(nodes="3"\), so “whole” is drawn/.test(messagesOf(figure).join()),
        'the message',
      );
      figure.setAttribute('picture', 'logs');
      await until(() => messagesOf(figure).length === 0, 'the correction');
    });
  });

  it('has the frame of hide="heading legend controls" with minimal', async () => {
    const frameOf = (figure: Figure): boolean[] =>
      ['.untitled', '[part~=legend]', '[part~=controls] .scrubber'].map((part) => !!inside(figure).querySelector(part));
    const figure = await show(raft(''));
    await until(() => frameOf(figure).join() === 'false,true,true', 'the whole frame');
    figure.minimal = true;
    await until(() => frameOf(figure).join() === 'true,false,false', 'no frame');
  });
});
