/** Reads `<ds-at>` and `<ds-note>` from the DOM, and defines the tags of a diagram's children. */
import type { Readouts } from '../../../story/concept.ts';
import { asChild, timedChildrenOf } from '../../../story/markup/children.ts';
import type { MarkupElement } from '../../../story/markup/element.ts';
import { diagramOf } from '../../../story/markup/find-diagram.ts';
import { parseTimedChildren } from '../../../story/markup/timed-children.ts';
import type { TimedChildren } from '../../../story/markup/timed-children.ts';
import type { Phrase } from '../../../story/text/strings.ts';
import { version } from '../../../story/version.ts';
import { define } from '../page/define.ts';
import { loadPart } from '../page/load-part.ts';

/** A `<ds-value>`, which may not be upgraded yet. */
type Value = MarkupElement & {
  textFor?(readouts?: Readouts): string | null;
  readonly problemPhrases?: readonly Phrase[];
};

/**
 * Reads a diagram's children in order. Never throws: invalid children are skipped and returned as problems.
 *
 * @param readouts - The readouts for values in notes. Defaults to the current ones.
 */
export function readTimedChildren(host: Element, readouts?: Readouts): TimedChildren {
  const found = timedChildrenOf(host);
  const values: Value[] = found.flatMap((child) => [...child.querySelectorAll('ds-value,[data-ds="value"]')]);
  const script = parseTimedChildren(found.map((child) => asChild(child, (value: Value) => value.textFor?.(readouts))));
  if (values.length === 0) return script;
  // Notes are hidden, so the loader would never load the values inside them.
  loadPart(() => import('../value/value.ts')).catch(() => undefined);
  return { ...script, problems: [...script.problems, ...values.flatMap(({ problemPhrases }) => problemPhrases ?? [])] };
}

/** Reports a child that is outside any diagram, or moves it back in. */
export function checkPlace(child: Element): void {
  if (!diagramOf(child))
    loadPart(() => import('../checks/stray-children.ts')).then(
      ({ placeStrayChildren }) => placeStrayChildren(child),
      () => undefined,
    );
}

/** Child tags are inert: they hold data and render nothing. */
export function defineChildTags(): void {
  if (typeof HTMLElement === 'undefined') return;
  for (const tag of ['ds-at', 'ds-note', 'ds-node', 'ds-link'])
    define(
      tag,
      class extends HTMLElement {
        static readonly version = version;

        /** Chromium gives every element a `when()` method, so React sets a property instead of the attribute. */
        get when(): string | null {
          return this.getAttribute('when');
        }

        set when(value: string | null | undefined) {
          if (typeof value === 'string') this.setAttribute('when', value);
          else this.removeAttribute('when');
        }

        connectedCallback(): void {
          // A value that was set before the upgrade hides the accessor.
          const early = Object.getOwnPropertyDescriptor(this, 'when');
          if (early && Reflect.deleteProperty(this, 'when')) this.when = early.value;
          this.hidden = true;
          checkPlace(this);
        }
      },
    );
}
