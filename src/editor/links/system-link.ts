/** `#text=…`, where `system.html` redirects. That page took a system's children anywhere in its description. */

/** Bounded, so that a link full of unclosed tags is still read quickly. */
const attributes = `(?:[^<>"']|"[^"]*"|'[^']*'){0,500}`;
/** A tag in a `%%` comment (group 1) belongs to the flowchart. */
const child = new RegExp(
  `(^[ \\t]*%%.*)|<(ds-note|ds-slider|pre|div(?= data-ds))\\b${attributes}>(?:(?!<\\2)[^])*?</\\2>|<(ds-(?:at|node|link|chart|sequence))\\b${attributes}>(?:\\s*</\\3>)?`,
  'gim',
);
const selfClosed = new RegExp(`<(ds-[a-z]+)\\b(${attributes})/>`, 'gi');

/** It also closed `<ds-node />`, which HTML does not. */
const closed = (html: string): string => html.replace(selfClosed, '<$1$2></$1>');

/** The text as it was typed, unless the library would read another system from it. */
export function textOfSystem(text: string): string {
  if (/<ds-system/i.test(text)) return closed(text);
  const children: string[] = [];
  const description = text
    .replace(child, (markup, comment?: string) => {
      if (!comment) children.push(markup);
      return comment ?? '';
    })
    .trim();
  if (description === '') return `<ds-system>\n${closed(text)}\n</ds-system>\n`;
  const hasOtherTags = /^[ \t]*</m.test(description);
  return hasOtherTags || text.trim().startsWith(description) ? text : `${description}\n${children.join('\n')}\n`;
}
