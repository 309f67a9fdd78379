/** A page shows the text that `on-screen.test.ts` judges, in the same frame as its picture. */
import { define } from '../../../src/elements/base/page/define.ts';
import { Page } from '../../../src/elements/base/page/page.ts';
import { DsLoadBalancer } from '../../../src/elements/load-balancer/ds-load-balancer.ts';
import { assert } from '../../assert.ts';
import { HandFrames } from '../../base/frames.ts';
import { observersReported, until } from '../../until.ts';

const frames = new HandFrames();
const page = new Page(document, () => Promise.reject(new Error('no 3D in this test')), frames);

class Watched extends DsLoadBalancer {
  static override page(): Page {
    return page;
  }
}
define('ds-watched', Watched);

const box = document.createElement('div');
box.style.cssText = 'position: fixed; inset: 0 auto auto 0; width: 720px;';

async function show(markup: string): Promise<Watched[]> {
  box.innerHTML = markup;
  document.body.append(box);
  const diagrams = [...box.querySelectorAll<Watched>('ds-watched')];
  for (const diagram of diagrams) await diagram.ready;
  await observersReported();
  return diagrams;
}

const lineOf = ({ shadowRoot }: Watched): string => shadowRoot!.querySelector('.line p')!.textContent.trim();

describe('the text under a picture', () => {
  afterEach(() => box.remove());

  it('is the status sentence of the present moment in every frame', async () => {
    const [diagram] = await show('<ds-watched view="2d" paused fault="crash b2" until="never"></ds-watched>');
    await diagram!.seek(30_000);
    diagram!.act('recover', 'b2');
    diagram!.play();

    const lines = new Set<string>();
    for (let frame = 0; frame < 120; frame++) {
      frames.pass(1, 25);
      await diagram!.updateComplete;
      lines.add(lineOf(diagram!));
      assert.ok(diagram!.summary().includes(lineOf(diagram!)), lineOf(diagram!));
    }
    assert.ok(lines.size > 1, [...lines].join('\n'));
  });

  it('is the ending of a shorter story until a synchronized one ends, and then the status sentence', async () => {
    const [short] = await show(`
      <ds-watched id="short" view="2d" paused weights="5 1 1"><ds-note>Ours.</ds-note></ds-watched>
      <ds-watched sync="short" view="2d" weights="2 1 1" until="60s"></ds-watched>`);
    await short!.seek(60_000);
    await until(() => lineOf(short!) === 'Ours.', 'the ending');

    await short!.seek(60_001);
    await short!.updateComplete;
    assert.ok(short!.summary().includes(lineOf(short!)), lineOf(short!));
  });
});
