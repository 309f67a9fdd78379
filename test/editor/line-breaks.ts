/** The line breaks that a figure's source opens with change nothing in any form of it. */
import { prepare } from '../../src/document/source/diagram.ts';
import { findFigures } from '../../src/document/source/figures.ts';
import { withLineBreaks } from '../../src/document/source/line-breaks.ts';
import { readMarkdown } from '../../src/document/source/markdown.ts';
import { builtInConcept } from '../../src/document/source/page.ts';
import { readPost } from '../../src/editor/post/post.ts';
import { asMarkdownPost } from '../../src/editor/share/markdown.ts';
import { asStandIns } from '../../src/editor/share/stand-ins.ts';
import { asWordPress } from '../../src/editor/share/wordpress.ts';
import { savedForm } from '../../src/wordpress/markup.ts';
import { assert } from '../assert.ts';

/** All that a run and its captions depend on. */
async function meaningOf(html: string) {
  const found = findFigures(html);
  const figure = found.figures[0]!;
  const { settings, children, problems } = prepare(figure, await builtInConcept(figure.slug));
  return [
    settings.values,
    children,
    [...found.problems, ...problems],
    figure.element.querySelectorAll('ds-chart,ds-sequence').length,
  ];
}

export async function assertSurvivesLineBreaks(source: string): Promise<void> {
  const [post, site] = [readPost(withLineBreaks(source)), 'https://example.org/demo/'];
  assert.match(post.text, /^<ds-[\w-]+\n {4}scenario="none"\n/);
  assert.ok(!/<ds-note .*<\/ds-note>/.test(post.text), 'a caption’s words have their own line');
  assert.ok(!/<ds-at time="[^"]*" when="[^"]*"><[^]*<ds-note/.test(post.text), 'waits come after the captions');
  const markdown = [asMarkdownPost(post, site).text, `# Outside a fence\n\n${post.text}\n\nThe end.\n`].map((text) =>
    readMarkdown(text, 'commonmark'),
  );
  assert.deepEqual(
    markdown.flatMap(({ problems }) => problems),
    [],
  );
  const forms = [savedForm(asWordPress(post, site).text), asStandIns(post, site).text];
  const expected = await meaningOf(source);
  for (const html of [...forms, ...markdown.map((each) => each.html)])
    assert.deepEqual(await meaningOf(html), expected, html);
}
