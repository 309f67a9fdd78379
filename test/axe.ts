/** Accessibility audits. axe-core is a classic script, so it is loaded with a script tag. */
interface AxeResult {
  readonly id: string;
  readonly nodes: readonly { readonly html: string; readonly failureSummary?: string }[];
}
interface Axe {
  run(context: Element | Document, options: object): Promise<{ readonly violations: readonly AxeResult[] }>;
}

const colorRules = ['color-contrast', 'link-in-text-block'];

/** Skips selectors, the details of passing elements, and copies of the style sheets, which no enabled rule reads. */
const withoutExtras = { resultTypes: ['violations'], selectors: false, preload: { assets: ['media'] } };

/** One instance per document, because axe can audit only the document that loaded it. */
const loading = new WeakMap<Document, Promise<Axe>>();

function load(page: Document): Promise<Axe> {
  return new Promise((resolve, reject) => {
    const script = page.createElement('script');
    script.src = '/node_modules/axe-core/axe.min.js';
    script.onload = () => resolve((page.defaultView as unknown as { axe: Axe }).axe);
    script.onerror = () => reject(new Error('axe-core could not be loaded.'));
    page.head.append(script);
  });
}

async function audit(page: Document, root: Element | Document, options: object): Promise<string[]> {
  const axe = await (loading.get(page) ?? loading.set(page, load(page)).get(page)!);
  const { violations } = await axe.run(root, { ...withoutExtras, ...options });
  return violations.map(
    ({ id, nodes }) =>
      `${id}: ${nodes.map((node) => `${node.html.slice(0, 160)} (${node.failureSummary ?? ''})`).join(' | ')}`,
  );
}

/**
 * The violations in an element and its open shadow roots, one line per rule. Page-level rules are skipped.
 * @param scope - `colors` runs only the rules that a theme affects. `markup` runs the rest, and is much faster.
 */
export function violations(element: Element, scope: 'all' | 'colors' | 'markup' = 'all'): Promise<string[]> {
  const off = { enabled: false };
  return audit(element.ownerDocument, element, {
    ...(scope === 'colors' && { runOnly: colorRules }),
    rules: {
      ...Object.fromEntries(scope === 'markup' ? colorRules.map((rule) => [rule, off]) : []),
      region: off,
      'landmark-one-main': off,
      'page-has-heading-one': off,
    },
  });
}

/** The violations of all rules on a whole page, or in the part that changed since the last audit. */
export const pageViolations = (page: Document, part?: Element): Promise<string[]> => audit(page, part ?? page, {});
