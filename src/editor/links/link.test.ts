import fc from 'fast-check';
import { deflateSync } from 'fflate';
import { assert } from '../../../test/assert.ts';
import { fnv1a32 } from '../../models/kernel/fnv.ts';
import { toBase64Url } from '../../story/run/snapshot.ts';
import { decodeLink, encodeLink, maxTextBytes } from './link.ts';
import { fragmentIn } from './pasted-link.ts';

const text = '<ds-raft-cluster nodes="3">Zürich → 東京 🙂</ds-raft-cluster>\n';
/** Links like this one are in people's posts. Never record it again. */
const recorded = 'v1=s0kp1i1KTCvRTc4pLS5JLVLIy09JLbZVMlayizq8pygzOUPhUdskhWdzNz7ZtUbhw_yZTTb6aFrsuAA.5e7ce347';
const seeded = { seed: 1, numRuns: 500 };

/** A link with a valid checksum. */
function linkOf(bytes: Uint8Array): string {
  const payload = btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
  return `v1=${payload}.${fnv1a32(payload).toString(16).padStart(8, '0')}`;
}

describe('a link', () => {
  it('of format 1 opens', () => assert.equal(decodeLink(`#${recorded}`), text));

  it('keeps every character', () => {
    const texts = fc.string({ unit: 'binary', maxLength: 3000, size: 'max' });
    fc.assert(
      fc.property(texts, (each) => decodeLink(new URL(`https://example.org/#${encodeLink(each)}`).hash) === each),
      { ...seeded, numRuns: 100, examples: [[''], ['\ufeffa\r\n\0 ']] },
    );
  });

  it('is rejected wherever it is truncated', () => {
    for (let at = 1; at < recorded.length; at++) assert.throws(() => decodeLink(recorded.slice(0, at)), /incomplete/);
  });

  it('is rejected if a character is changed, lost or added', () => {
    for (let at = 3; at < recorded.length - 1; at++)
      for (const other of ['', ...'Az09-_.%&='.split(''), `x${recorded[at]}`].filter((each) => each !== recorded[at]))
        assert.throws(() => decodeLink(recorded.slice(0, at) + other + recorded.slice(at + 1)), /damaged/);
  });

  it('opens after mail or chat has changed it', () => {
    for (const changed of [
      ...['.', ').', ',', '>', '%22', '!', '_', '&utm_source=mail', '%E3%80%82'].map((end) => recorded + end),
      encodeURIComponent(encodeURIComponent(recorded)),
      recorded.replace('_', '%5F').replace('.', '%2e'),
      recorded.replace('_', '\\_'),
      ...['%20', '\r\n> ', '%E2%80%8B'].map((gap) => recorded.replace(/.{30}/g, `$&${gap}`)),
    ])
      assert.equal(decodeLink(changed), text, changed);
  });

  it('says that a newer editor made it', () => assert.throws(() => decodeLink('v2=~'), /newer editor \(format 2\)/));

  it('is not confused with other fragments', () => {
    for (const other of ['', '#', 'view', 'view=2d', 'example=v1', 'text=v1=']) assert.equal(decodeLink(other), null);
  });

  it('is made only if it can be opened', () => {
    const longest = 'é'.repeat(maxTextBytes / 2);
    assert.ok(decodeLink(encodeLink(longest)) === longest);
    assert.throws(() => encodeLink(`${longest}a`), /501 kB.*500 kB/);
  });

  it('stops expanding at the limit', () => {
    assert.throws(() => decodeLink(linkOf(deflateSync(new Uint8Array(maxTextBytes + 1)))), /limit of 500 kB/);
    // A decoder that went on would report the invalid byte.
    const bytes = new Uint8Array(10_000_000).fill(0xff, 2_000_000);
    assert.throws(() => decodeLink(linkOf(deflateSync(bytes))), /limit of 500 kB/);
  });

  it('gives a text or a message for any bytes', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 3000, size: 'max' }), (bytes) => {
        try {
          return typeof decodeLink(linkOf(bytes)) === 'string';
        } catch (error) {
          return /damaged|limit/.test(String(error));
        }
      }),
      seeded,
    );
  });
});

describe('a pasted link', () => {
  const site = 'https://example.org/demo';
  const run = toBase64Url('{"format":"ds-snapshot","version":"1","tag":"ds-gossip","config":{"nodes":4},"hash":"00"}');
  const pastes: ((url: string) => string)[] = [
    (url) => url,
    (url) => `Have a look at ${url}. It is good.`,
    (url) => `See ${url} and tell me`,
    (url) => `Look at this:\n\n${url}`,
    (url) => `Hi,\n\nsee ${url}\n\nBye`,
    (url) => `Look -> ${url}`,
    (url) => `Figure → ${url}`,
    (url) => `[The figure](${url})`,
    (url) => `<iframe title="A" src="${url.replaceAll('&', '&amp;')}"></iframe>`,
    (url) => url.replace('#', '%23'),
  ];
  const wrapped = (url: string, width: number): string => url.replace(new RegExp(`.{${width}}`, 'g'), '$&\r\n> ');

  it('is found wherever it stands, and however a mail changed it', () => {
    for (const page of ['view.html', 'editor.html', 'view', 'view.html?lang=de&dir=rtl']) {
      const url = `${site}/${page}#${recorded}`;
      const filtered = `https://filter.example/?url=${encodeURIComponent(url)}&data=1`;
      for (const pasted of [...pastes.map((paste) => paste(url)), filtered, wrapped(url, 18), wrapped(url, 72)])
        assert.equal(decodeLink(fragmentIn(pasted) ?? ''), text, pasted);
    }
  });

  it('can be a permalink, or the address of a frame or an example', () => {
    const permalink = `https://example.org/post#ds-news=${run}`;
    const wanted = `element=ds-gossip&ds-figure=${run}`;
    for (const [url, fragment] of [
      [permalink, wanted],
      [`${site}/embed.html?element=ds-gossip#ds-figure=${run}`, wanted],
      [`${site}/embed.html?element=ds-gossip&nodes=4`, 'element=ds-gossip&nodes=4'],
      [`${site}/editor.html#new=script`, 'new=script'],
    ])
      for (const paste of pastes) assert.equal(fragmentIn(paste(url!)), fragment, paste(url!));
    assert.equal(fragmentIn(`${wrapped(permalink, 72)} and more`), wanted);
  });

  it('is reported if it was cut off, and is not seen in other addresses', () => {
    for (const url of [`${site}/view.html#${recorded}`, `${site}/#ds-a=${run}`])
      assert.throws(() => decodeLink(fragmentIn(url.slice(0, -12))!), /incomplete/);
    for (const other of [
      `${site}/editor.html`,
      `${site}/api?v1=2`,
      `${site}/#ds-a=1`,
      'view > v1=2',
      `# My post\n\nSome prose.\n\nSee [this](${site}/view.html#${recorded}).`,
      `${'Many more words. '.repeat(30)}${site}/view.html#${recorded}`,
      `users > api > db\n# from ${site}/view.html#${recorded}`,
      'https://docs.example/editor?text=hello#top',
      'https://other.example/view?v2=abc#top',
      'https://other.example/view?dev2=abc',
      '<iframe width="100%" src="https://maps.example/embed?new=1">',
      `${site}/editor#new=1`,
      `graph LR\nclick a "${site}/view#${recorded}"`,
    ])
      assert.equal(fragmentIn(other), undefined);
  });
});
