import { assert } from '../../assert.ts';
import { leave, resize, visit } from '../visit.ts';
import { visitExcerpt } from './excerpt.ts';

describe('the header of the guide', () => {
  afterEach(leave);

  for (const width of [360, 390])
    it(`stays one row at ${width} px, with a wide font and the switch for 3D`, async () => {
      const { one, all } = await visit('/demo/short.html', { width, height: 664 });
      // The words are about this wide in DejaVu Sans, which the machine may not have.
      for (const link of all('.top li a')) link.innerHTML = '<span style="width: 43px"></span>';

      assert.equal(one('.top').offsetHeight, one('.top li a').offsetHeight);
    });
});

describe('the chapter bar', () => {
  afterEach(leave);

  const withoutDiagrams = (source: string): string => source.replace(/<script [^>]*cdn.*?<\/script>/g, '');

  it('does not scroll the page when one of its controls takes the focus, whether its menu is open or not', async () => {
    const visited = await visitExcerpt(['partitions'], { edit: withoutDiagrams });
    const { view, page, one, all } = visited;
    for (const width of [360, 1920]) {
      await resize(visited, { width, height: 600 });
      for (const open of [false, true]) {
        one('#split-3').scrollIntoView();
        one<HTMLDetailsElement>('.bar').open = open;
        const top = view.scrollY;
        assert.ok(top > 600);
        for (const control of all('.chapters :is(a, button, summary)').filter(
          (each) => !open || each.closest('.bar'),
        )) {
          control.focus();
          assert.equal(view.scrollY, top, `${page.activeElement?.textContent} at ${width} px`);
        }
      }
    }
  });

  it('has room for one switch of the view, beside the longest title', async () => {
    const visited = await visitExcerpt(['partitions'], { edit: withoutDiagrams });
    const { one, all } = visited;
    for (const width of [360, 1024, 1280, 1920]) {
      await resize(visited, { width });
      one('.bar summary span').innerHTML = one('.bar [href="#commit"]').innerHTML;
      const parts = '.bar summary > *, .chapters > :is(.numbers, .pages), .chapters button';
      const boxes = all(parts)
        .map((part) => part.getBoundingClientRect())
        .filter((box) => box.width > 0)
        .sort((a, b) => a.left - b.left);
      assert.equal(all('.chapters .view-switch').filter((button) => button.offsetWidth >= 44).length, 1);
      for (const [at, { right }] of boxes.entries()) assert.ok(right <= (boxes[at + 1]?.left ?? width), `${width} px`);
    }
  });
});
