/** Lays out scripts and systems to find their heights. It imports all of its code at once, because a Markdown plugin cannot wait. */
import '../../elements/system/graph/index.ts';
import '../../elements/system/system.late.ts';
import { sizeOf, useSeats } from '../../elements/script/drawing/layout.ts';
import * as seats from '../../elements/script/drawing/seated.ts';
import { concept as script } from '../../elements/script/script.concept.ts';
import { sheet } from '../../elements/script/script.sequence.ts';
import { firstPicture as system } from '../../elements/system/system.first-picture.ts';
import { sizedByText } from '../../loader/space-rules.ts';
import { quoted } from '../../scene/escape.ts';
import type { FirstPicture } from '../../story/concept.ts';
import { openingMoment, settingsOf } from '../../story/opening.ts';
import { asStyle, carriedHeights } from '../../story/picture/carried-heights.ts';
import type { CarriedHeight } from '../../story/picture/carried-heights.ts';
import { addDefaults, translator } from '../../story/text/strings.ts';
import { apply } from '../article/edits.ts';
import { parseTree } from '../source/elements.ts';
import type { SourceElement } from '../source/elements.ts';

useSeats(seats);

function momentOf<Config extends object, State>(element: SourceElement, concept: FirstPicture<Config, State>) {
  addDefaults('en', concept.strings);
  return openingMoment(concept, settingsOf(element, concept), translator('en'), false);
}

export function measure(element: SourceElement): CarriedHeight[] {
  // Reading steps decide the size of their stage.
  if (element.closest('ds-steps')) return [];
  const strip = element.querySelector('ds-chart,ds-sequence');
  try {
    return element.localName === 'ds-script'
      ? carriedHeights({ size: sizeOf, scripted: script.scripted, code: { sheet }, strip }, momentOf(element, script))
      : carriedHeights({ ...system.forSystem!.sizing, strip }, momentOf(element, system));
  } catch {
    // The diagram reports its own mistake on the page.
    return [];
  }
}

/** The `style` that carries the heights of a script or a system. Empty if it needs none. */
export const heightsOf = (element: SourceElement): string => asStyle(measure(element));

/** Writes each height at the start of the tag's `style`, so that the author's own declarations win. */
export function withHeights(html: string): string {
  const edits = parseTree(html, [])
    .querySelectorAll(sizedByText)
    .flatMap((element) => {
      const heights = heightsOf(element);
      const { startTag, attrs } = element.place.location ?? {};
      if (!heights || !startTag) return [];
      const written = attrs?.['style'];
      if (!written) return { from: startTag.endOffset - 1, to: startTag.endOffset - 1, text: ` style="${heights}"` };
      const own = element.closest('[style]')!.getAttribute('style');
      return { from: written.startOffset, to: written.endOffset, text: `style=${quoted(`${heights}; ${own}`)}` };
    });
  return apply(html, edits).text;
}
