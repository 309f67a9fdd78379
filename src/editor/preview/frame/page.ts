/** Updates the frame to a new version of the post. */
import { anchorOf } from '../../../preview/anchor.ts';
import { diff, isIntact, mirrorOf } from '../../../preview/patch.ts';
import type { Mirror } from '../../../preview/patch.ts';
import { tagOf } from '../../../preview/playheads.ts';
import { protocolsIn } from '../../protocols.ts';
import type { Head } from '../head.ts';
import { cover, isInView } from './cover.ts';
import { Editions } from './editions.ts';
import { allFigures, diagramAt, setFigures, startedDiagram, waitFor } from './figures.ts';
import { keepMoments } from './moments.ts';
import { sanitize } from './sanitize.ts';
import { stepsOf } from './steps.ts';

interface Version {
  readonly html: string;
  readonly head: Head;
  /** Those of the post's figures. */
  readonly tags: readonly string[];
  /** Keeps no element, moment or scroll position. */
  readonly startsOver: boolean;
  /** Keeps the picture if the edit breaks a line of a description. */
  readonly mayHold: boolean;
}

/** How long an update waits for its diagrams, in ms. After that, they show their own progress. */
const drawingMs = 5000;
/** How long it then waits for the icons of pointing words, which shift a step's text. An edit may have removed one. */
const iconsMs = 150;

const root = document.querySelector('main')!;
const editions = new Editions();
let mirror = mirrorOf(root);
let shown: Version | undefined;

function parse({ html, tags }: Version) {
  const { body, leftOut } = sanitize(html);
  return { body, leftOut, figures: [...body.querySelectorAll('*')].filter((each) => tags.includes(tagOf(each))) };
}

/** Unlike the page, a mirror has nothing that the library added. */
const figuresIn = ({ children }: Mirror, tags: readonly string[]): Mirror[] =>
  children.flatMap((child) => [
    ...(child.live instanceof Element && tags.includes(tagOf(child.live)) ? [child] : []),
    ...figuresIn(child, tags),
  ]);

async function breaksLine(figures: readonly Element[]): Promise<boolean> {
  if (!shown || !figures.some((each) => /^ds-(?:system|script)$/.test(tagOf(each)))) return false;
  const { countUnreadable } = await import('./unreadable.ts');
  const count = countUnreadable(figures);
  return count > 0 && count > countUnreadable(parse(shown).figures);
}

/** Tells the style sheet how to fit each figure into the frame. `<ds-steps>` does that itself. */
function markLayout(body: HTMLElement, figures: readonly Element[]): void {
  root.toggleAttribute('data-single', figures.length === 1);
  for (const figure of figures.filter((each) => !each.closest('ds-steps')))
    figure.setAttribute('data-preview', body.querySelector(stepsOf(figure)) ? 'steps' : 'story');
}

async function whenDrawn(figures: readonly Element[]): Promise<void> {
  const drawn = figures.map(async (each) => (await diagramAt(allFigures().indexOf(each))).updateComplete);
  let timer: number | undefined;
  await Promise.race([
    Promise.allSettled(drawn),
    new Promise((resolve) => (timer = window.setTimeout(resolve, drawingMs))),
  ]);
  clearTimeout(timer);
}

/** Resolves to null if it keeps the previous version. */
export async function show(version: Version): Promise<{ readonly leftOut: readonly string[] } | null> {
  const { body, leftOut, figures } = parse(version);
  if (version.mayHold && (await breaksLine(figures))) return null;
  await Promise.all(protocolsIn(version.html).map(({ url }) => import(new URL(url, location.href).href)));
  // A new diagram would open the run of a link that the author tried earlier.
  if (location.hash) history.replaceState(null, '', location.pathname);
  const { lang, dir, title } = version.head;
  Object.assign(document.documentElement, { lang: lang || 'en', dir });
  document.title = title || 'Preview';
  // A diagram reads its direction once.
  if (version.startsOver || dir !== shown?.head.dir || !isIntact(mirror)) {
    root.replaceChildren();
    mirror = mirrorOf(root);
    scrollTo(0, 0);
  }
  markLayout(body, figures);
  const patch = diff(mirror, editions.mark(mirrorOf(body), figures));
  const before = figuresIn(mirror, shown?.tags ?? []);
  const after = figuresIn(patch.result, version.tags);
  const edited = after.filter((each) => !before.includes(each)).map(({ live }) => live as Element);

  const countIcons = (): number => root.querySelectorAll('[data-icon]').length;
  const top = scrollY;
  const icons = countIcons();
  const anchor = anchorOf(window, allFigures());
  // Until its waits are settled, an edited story shows another run.
  const settling = [...patch.edits.keys()].filter((each) => startedDiagram(each)?.engine.session.run.recipe.waits);
  const uncover = cover([...patch.removed, ...settling]);
  try {
    mirror = patch.result;
    shown = version;
    keepMoments(patch, edited);
    setFigures(after.map(({ live }) => live as Element));
    scrollTo(scrollX, Math.round(anchor() || top));
    await whenDrawn(edited.filter(isInView));
    const drawnAt = performance.now();
    await waitFor(root, () => countIcons() >= icons || performance.now() > drawnAt + iconsMs);
  } finally {
    uncover();
  }
  return { leftOut };
}
