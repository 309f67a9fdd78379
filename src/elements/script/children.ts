/** Finds the text of the sequence diagram in the content of a `<ds-script>`. */
import { limits } from '../../models/script/script.ts';
import { escapeCode } from '../../scene/escape.ts';
import type { OwnChildren } from '../../story/concept.ts';
import { codeText, mermaidText } from '../../story/markup/code-text.ts';
import { isElement, textData } from '../../story/markup/element.ts';
import type { MarkupElement } from '../../story/markup/element.ts';

const selector = 'pre,.mermaid';
const formatting = 'a,b,i,u,s,em,strong,ins,del,sub,sup';

/** HTML takes the end of `Bearer <token>` for a tag, which is put back here. Its case is lost. */
const textWithTags = (parent: MarkupElement, lineBreak: string): string =>
  [...parent.childNodes]
    .map((child) => {
      if (!isElement(child)) return textData(child) ?? '';
      if (child.localName === 'br') return lineBreak;
      const isWrapper = child.matches('pre,code') && !textData(child.previousSibling)?.trim();
      const tag = [child.localName, ...child.getAttributeNames()].join(' ');
      const inner = textWithTags(child, lineBreak);
      // After a word, as in `List<U>`, it is the parameter of a type.
      const isFormatting = child.matches(formatting) && !/(?<!\\)\w$/.test(textData(child.previousSibling) ?? '');
      // A tag that the author did not close runs to the end of the text.
      const isClosed = /^.+$/.test(inner) && (child !== [...parent.childNodes].at(-1) || isFormatting);
      return isWrapper ? inner : `<${tag}>${inner}${isClosed ? `</${child.localName}>` : ''}`;
    })
    .join('');

export const children: OwnChildren = {
  setting: 'source',
  selector,
  read(host) {
    // A code block in a caption is not the script.
    const block = [...host.querySelectorAll(selector)].find((each) => each.closest('[slot]')?.parentElement !== host);
    if (!block) return '';
    const isHighlighted = block.querySelector('span,div,p,button') !== null;
    return mermaidText(block, isHighlighted ? codeText : textWithTags).slice(0, limits.characters + 1);
  },
  markup: (text) => [`<pre>${escapeCode(text)}</pre>`],
};
