/** Brings a part into view, also in a picture that is wider than its stage or taller than the window. */
import { css } from 'lit';
import { adopt } from '../base/ui/controls/adopt-styles.ts';
import { viewOf } from '../base/place/view.ts';

/** The readouts follow the reader down a stage that has grown to fit its picture. */
const styles = css`
  @media screen {
    .stage[style*='--_content'] {
      display: grid;
      grid-template: minmax(0, 1fr) / 100%;
    }
    .stage[style*='--_content'] .cards {
      position: sticky;
      inset: 64px auto auto;
      justify-self: end;
      min-block-size: 0;
      max-block-size: calc(100vh - 72px);
      margin: 48px 18px 8px;
    }
    .stage[style*='--_content'] + .line {
      position: sticky;
      inset-block-end: 0;
      z-index: 4;
      background: var(--_surface);
    }
  }
`;

/** The share of the window at each end that a page's own bars or the readouts may cover. */
const margin = 0.2;

function scrollTo(host: Element, node: Element): void {
  const { top, bottom } = node.getBoundingClientRect();
  const view = viewOf(host);
  if (host.getBoundingClientRect().height <= view.height)
    host.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  else if (top < view.top + margin * view.height || bottom > view.bottom - margin * view.height)
    node.scrollIntoView({ block: 'center', behavior: 'instant' });
}

/** Resolves to the part's button, or to null if the part is not drawn. */
export async function reveal(root: ShadowRoot, id: string): Promise<HTMLElement | null> {
  const nodes = [...root.querySelectorAll<HTMLElement>('.node')];
  // A part with several replicas may be drawn as those.
  const node = nodes.find(({ dataset }) => dataset['id']?.replace(/-\d+$/, '') === id);
  if (!node) return null;
  adopt(root, styles);
  // A diagram out of view does not paint, so scroll before the pan, and again once the node has moved.
  scrollTo(root.host, node);
  node.dispatchEvent(new Event('reveal', { bubbles: true }));
  for (let frames = 3; frames > 0; frames -= 1) await new Promise(requestAnimationFrame);
  scrollTo(root.host, node);
  return node;
}
