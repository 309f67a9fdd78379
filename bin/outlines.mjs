/**
 * Replaces the text of an animation's frames with outlines. resvg indexes every installed font for each SVG that has
 * text, which takes longer than drawing it. This way it does so once for many frames, and lays out a label only once.
 */

const batchSize = 32;
const groupOrText = /<g\b[^>]*(?<!\/)>|<\/g>|<text\b[^>]*(?<!\/)>[^]*?<\/text>/g;
/** resvg indents its output, and writes a text without glyphs as an empty element. */
const convertedText = /^( *)<g id="text-(\d+)">$([^]*?)^\1<\/g>/gm;
/** Stands for a text's number while it serves as a key. No SVG contains it. */
const blank = '\0';

const isText = (_part, at) => at % 2 === 1;

/** Splits a frame. The odd parts are its texts, each inside the groups that it inherits its style from. */
function partsOf(svg) {
  const [parts, groups] = [[], []];
  let end = 0;
  for (const { 0: tag, index } of svg.matchAll(groupOrText)) {
    if (tag === '</g>') groups.pop();
    else if (tag.startsWith('<g')) groups.push(tag);
    else {
      const closing = '</g>'.repeat(groups.length + 1);
      parts.push(svg.slice(end, index), `${groups.join('')}<g id="text-${blank}">${tag}${closing}`);
      end = index + tag.length;
    }
  }
  return [...parts, svg.slice(end)];
}

/** Converts the texts of some frames, and returns their outlines by text. Those in `known` are reused. */
function outlinesOf(frames, known, simplify) {
  const texts = frames.flatMap((parts) => parts.filter(isText));
  const outlines = new Map(texts.map((text) => [text, known.get(text) ?? '']));
  const fresh = [...outlines.keys()].filter((text) => !known.has(text));
  if (fresh.length === 0) return outlines;
  const sheet = fresh.map((text, at) => text.replace(blank, at)).join('');
  const converted = simplify(`<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1">${sheet}</svg>`);
  for (const [, , at, paths] of converted.matchAll(convertedText)) outlines.set(fresh[at], paths);
  return outlines;
}

/**
 * After the first batch, it yields one frame for each that it reads. In bursts, the threads that render them would
 * compete with this one and then stand idle.
 *
 * @param {AsyncIterable<string>} svgs
 * @param {(svg: string) => string} simplify - Returns an SVG as resvg has parsed it.
 */
export async function* withOutlines(svgs, simplify) {
  const [batch, ready] = [[], []];
  let outlines = new Map();
  function convertBatch() {
    outlines = outlinesOf(batch, outlines, simplify);
    for (const parts of batch.splice(0))
      ready.push(parts.map((part, at) => (isText(part, at) ? outlines.get(part) : part)));
  }
  for await (const svg of svgs) {
    if (batch.push(partsOf(svg)) === batchSize) convertBatch();
    if (ready.length > 0) yield ready.shift().join('');
  }
  convertBatch();
  for (const parts of ready) yield parts.join('');
}
