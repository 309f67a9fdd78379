import { assert } from '../../../test/assert.ts';
import { until } from '../../../test/until.ts';
import { describeFigure } from '../../../test/base/suite.ts';
import { DsOverview } from './ds-overview.ts';

describeFigure('ds-overview', DsOverview);

function make(attributes: { readonly [name: string]: string } = {}, children: readonly Node[] = []): DsOverview {
  const element = document.createElement('ds-overview');
  element.setAttribute('paused', '');
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  element.append(...children);
  document.body.append(element);
  return element;
}

describe('ds-overview', () => {
  let element: DsOverview | null = null;
  afterEach(() => element?.remove());

  it('loses a third of its machines in a region outage, and keeps serving', () => {
    element = make({ scenario: 'region-outage' });
    element.seek(4100);
    assert.ok(Number(element.readouts['nodesUp']) <= 43);
    const served = Number(element.readouts['requestsServed']);
    element.seek(8000);
    assert.ok(Number(element.readouts['requestsServed']) > served);
  });

  it("follows the author's chapter link when an island is selected", () => {
    const link = document.createElement('a');
    link.href = '#raft';
    link.setAttribute('data-ds-island', 'raft-cluster');
    let followed = 0;
    link.addEventListener('click', (event) => {
      event.preventDefault();
      followed += 1;
    });
    element = make({ 'no-controls': '' }, [link]);
    const select = (kind: string, id: string) =>
      element!.dispatchEvent(new CustomEvent('ds-select', { detail: { kind, id } }));
    select('entry', 'raft-cluster');
    assert.equal(followed, 1);
    select('node', 'n2');
    assert.equal(followed, 2);
    select('node', 'n3');
    assert.equal(followed, 2);
  });

  it('is centred and unclipped on a wide page without toolbars', async () => {
    element = make({ 'no-controls': '', view: '2d' });
    element.style.width = '1100px';
    await element.ready;
    const { left, width, top, height } = element.getBoundingClientRect();
    const inTheMiddle = (): boolean => {
      const nodes = [...element!.shadowRoot!.querySelectorAll('.node')].map((node) => node.getBoundingClientRect());
      const ends = [Math.min(...nodes.map((box) => box.left)), Math.max(...nodes.map((box) => box.right))] as const;
      return Math.abs(ends[0] + ends[1] - 2 * left - width) < 60 && nodes.every((box) => box.bottom < top + height);
    };
    await until(inTheMiddle, 'as far from the left as from the right');
  });
});
