import { assert } from '../../test/assert.ts';
import { runCommand } from './main.ts';
import { Desk } from './testing.ts';

const page = `<ds-raft-cluster scenario="none">
<ds-note time="0">Q&amp;A</ds-note><ds-note time="500ms">Term <ds-value name="term">?</ds-value></ds-note></ds-raft-cluster>`;

async function image(options: string, exitCode = 0): Promise<Desk> {
  const desk = new Desk({ 'p.html': page });
  assert.equal(
    await runCommand(['image', 'p.html', '--width=320', ...options.split(' ')], desk),
    exitCode,
    desk.complaints.join(),
  );
  return desk;
}

describe('ds-elements image', () => {
  it('writes a PNG of the requested width with its caption', async () => {
    const desk = await image('--out a.png --time 100ms');
    assert.deepEqual(desk.written, ['a.png']);
    assert.equal(new DataView(Uint8Array.from(desk.files.get('a.png')!).buffer).getUint32(16), 320);
    assert.match(desk.rasterized[0]!, />Q&(amp|#38);A</);
  });

  it('writes a GIF whose captions follow the story and show measured values', async () => {
    const desk = await image('--out a.gif --from 499.5ms --until 500ms');
    assert.equal(String.fromCharCode(...desk.files.get('a.gif')!.subarray(0, 6)), 'GIF89a');
    assert.match(desk.rasterized[0]!, />Q&/);
    assert.match(desk.rasterized.at(-1)!, /text-anchor="middle">Term 1</);
  });

  it('refuses an animation that is too long instead of cutting it', async () => {
    assert.match(
      (await image('--out a.gif --until 30s', 1)).complaints.join(),
      /at most 60 seconds\. Use --until \d+ms/,
    );
  });
});
