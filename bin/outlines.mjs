/**
 * Replaces the text of an animation's frames with outlines. resvg indexes every installed font for each SVG that has
 * text, which takes longer than drawing it. This way it does so once for many frames, and lays out a label only once.
 */

const groupOrText = /<g\b[^>]*(?<!\/)>|<\/g>|<text\b[^>]*(?<!\/)>[^]*?<\/text>/g;
/** resvg indents its output, and writes a text without glyphs as an empty element. */
const convertedText = /^( *)<g id="text-(\d+)">$([^]*?)^\1<\/g>/gm;
/** Stands for a text's number while it serves as a key. No SVG contains it. */
const blank = '\0';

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

/**
 * Returns a function that converts the next few frames. It remembers only the texts of its last call.
 *
 * @param {(svg: string) => string} simplify - Returns an SVG as resvg has parsed it.
 * @returns {(svgs: readonly string[]) => string[]}
 */
export function outliner(simplify) {
  let outlines = new Map();
  return (svgs) => {
    const frames = svgs.map(partsOf);
    const texts = frames.flatMap((parts) => parts.filter((_, at) => at % 2 === 1));
    const fresh = [...new Set(texts)].filter((text) => !outlines.has(text));
    outlines = new Map(texts.map((text) => [text, outlines.get(text) ?? '']));
    if (fresh.length > 0) {
      const sheet = fresh.map((text, at) => text.replace(blank, at)).join('');
      const converted = simplify(`<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1">${sheet}</svg>`);
      for (const [, , at, paths] of converted.matchAll(convertedText)) outlines.set(fresh[at], paths);
    }
    return frames.map((parts) => parts.map((part, at) => (at % 2 === 1 ? outlines.get(part) : part)).join(''));
  };
}
