/** The tags alone, because the plugin loads the library. */
import { isOurs } from '../../story/markup/tags.ts';
import { protocolScripts } from '../protocols.ts';
import { listed } from './form.ts';
import type { Form } from './form.ts';
import { htmlOf } from './html.ts';
import { fileNotes, splitSetup } from './scripts.ts';

const isInPlugin = (tag: string): boolean => isOurs(tag) || protocolScripts.has(tag);

export const asWordPress: Form = (post) => {
  const { body, setup } = splitSetup(post);
  const { text, notes } = htmlOf(body);
  const others = listed(body.figures.flatMap(({ tag }) => (isInPlugin(tag) ? [] : `<${tag}>`)));
  return {
    text,
    notes: [
      ...(others ? [`The plugin does not include ${others}. Your site must load its script, and allow the tag.`] : []),
      ...(setup.length > 0 ? ['The tags that load the library are left out, because the plugin loads it.'] : []),
      ...(body.root.querySelector('style')
        ? ['WordPress removes <style> from an Author’s post. Add the rules to the site’s Additional CSS.']
        : []),
      ...notes,
      ...fileNotes(body),
    ],
  };
};
