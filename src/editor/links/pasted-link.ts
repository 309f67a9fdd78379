/** Finds one of our links in a pasted text, such as a sentence, an iframe or a mail filter's link. It fetches nothing. */
import { flowArrow, startsLikePost } from '../../document/source/format.ts';
import { fromBase64Url } from '../../story/run/snapshot.ts';
import { readPost } from '../post/post.ts';
import { repaired } from './link.ts';

/** A permalink has no checksum, so it ends where its JSON does, however many lines it was wrapped into. */
function savedRun(written: string): string {
  let code = '';
  for (const piece of written.split(/[\s>]+/, 2000)) {
    code += /^[\w-]*/.exec(piece)![0];
    const tag = /^.{0,99}"tag":"([\w-]+)".*"hash":.*\}$/.exec(fromBase64Url(code) ?? '')?.[1];
    if (tag) return `element=${tag}&ds-figure=${code}`;
  }
  // It is reported like any other link that was cut off.
  return 'v1=';
}

/** The fragment that opens the same in the editor, or undefined. A post, or a text with a diagram, is not a link. */
export function fragmentIn(text: string): string | undefined {
  const isPost = /<ds-|```|~~~/.test(text) || (/\n\s*\n/.test(text.trim()) && startsLikePost(text));
  if (isPost || text.split(/\p{L} \p{L}|[，。]/u).length > 40 || !/[#*%]|\?element=/.test(text)) return undefined;
  // An arrow that points at the link does not make a flow.
  if (readPost(text.replace(flowArrow, '>').replace(/^>+|>+(?=\s*http)/gm, '')).figures.length > 0) return undefined;
  const packed = /\/(?:editor|view)(?:\.html)?(?:\?[\w=&;-]{0,99}?)?\*?(?<![?&;])(v\d+=.*)/.exec(repaired(text))?.[1];
  const named = /\/(?:editor(?:\.html)?(?:#|%23)|embed(?:\.html)?(?:[#?]|%23)(?=element))([^\s"<>]*)/.exec(text)?.[1];
  const run = /ds-[^\s=]{1,99}?(?:=|%3D)(eyJmb3J[^]*)/.exec(text)?.[1];
  const own = /^(?:(?:element|example|text)(?:=|%3D).*|new(?:=|%3D)script)/.exec(named ?? '')?.[0];
  return packed ?? own?.replace(/&amp;|(?:#|%23)(?=ds-figure)/g, '&').replace(/[).,]+$/, '') ?? (run && savedRun(run));
}
