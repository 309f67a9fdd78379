/** Mounts a shell as `DsDiagram` does: in a styled shadow root, re-rendering on every update. */
import { render } from 'lit';
import { until } from '../until.ts';
import type { NodePlace } from '../../src/elements/base/view-model.ts';
import { Shell } from '../../src/elements/base/ui/shell.ts';
import { shellStyles } from '../../src/elements/base/ui/styles.ts';
import type { PlacedText } from '../../src/elements/base/stage/stage-shell.ts';
import type { FakeViewModel } from './fake-view-model.ts';

export interface MountedDiagram {
  readonly element: HTMLElement;
  readonly root: ShadowRoot;
  readonly shell: Shell;
  /** Renders synchronously, including the layers. */
  draw(): void;
  /** Finds an element in the shell, or throws. */
  find(selector: string): HTMLElement;
}

/** Node positions, as fractions of the stage area outside the header and side column, with their labels. */
const PLACES = [
  ['n1', 0.5, 0.3, 'Leader', 'leader', 'T4'],
  ['n2', 0.86, 0.38, 'Candidate', 'candidate', 'T6'],
  ['n3', 0.8, 0.78, 'S3 Crashed', 'crashed', 'T4'],
  ['n4', 0.28, 0.76, 'Follower', 'follower', 'T4'],
  ['n5', 0.16, 0.4, 'Follower', 'follower', 'T4'],
] as const;

/** Adds a diagram to `parent` and renders it once. */
export function mountDiagram(
  view: FakeViewModel,
  parent: HTMLElement,
  setUp?: (element: HTMLElement) => void,
): MountedDiagram {
  const element = parent.ownerDocument.createElement('div');
  setUp?.(element);
  const root = element.attachShadow({ mode: 'open' });
  const sheet = shellStyles.styleSheet;
  if (sheet) root.adoptedStyleSheets = [sheet];
  parent.append(element);
  const shell = new Shell(view, () => root);
  const draw = (): void => {
    view.width = element.clientWidth;
    render(shell.render(), root);
    layOut(shell, view);
    shell.tick();
  };
  view.update = draw;
  draw();
  return {
    element,
    root,
    shell,
    draw,
    find(selector) {
      const found = root.querySelector<HTMLElement>(selector);
      if (!found) throw new Error(`There is no ${selector}.`);
      return found;
    },
  };
}

/** Loads the controls, then hovers over the stage to lazy-load their panels. */
export async function withControls(figure: MountedDiagram, view: FakeViewModel): Promise<MountedDiagram> {
  await figure.shell.loadControls();
  view.lacks = undefined;
  figure.find('.nodes').dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
  await until(() => view.lacks === null, 'what the controls open');
  return figure;
}

function layOut(shell: Shell, view: FakeViewModel): void {
  const { stage } = shell;
  if (!stage) return;
  const width = stage.clientWidth - (view.width >= 861 ? 286 : 0);
  const height = stage.clientHeight - 44;
  const phone = view.width <= 460;
  const places: NodePlace[] = [];
  const texts: PlacedText[] = [];
  for (const [id, x, y, caption, role, badge] of PLACES) {
    const at = { x: x * width, y: 44 + y * height };
    places.push({ id, ...at, width: 60, height: 52, name: `${view.nameOf(id)}, ${caption}, ${badge}` });
    texts.push({
      key: `node/${id}`,
      kind: 'name',
      text: view.nameOf(id),
      ...(!phone && { caption: ` ${caption}` }),
      badge,
      role,
      x: at.x,
      y: at.y + 40,
      left: at.x - 30,
      size: 13,
      weight: 650,
      tone: 'text',
    });
  }
  shell.nodes?.update(places);
  shell.type?.update(texts);
}
