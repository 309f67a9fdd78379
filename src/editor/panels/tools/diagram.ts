import type { Diagram } from '../../../cli/source/diagram.ts';
import { pageOf } from '../../check/read.ts';
import { diagramsIn } from '../../post/post.ts';

/** A figure's story as the check reads it. Rejects with a message for the user. */
export async function diagramOf(text: string, index: number): Promise<Diagram> {
  const { page } = await pageOf(text);
  const element = diagramsIn(page.root)[index];
  const diagram = [...page.diagrams.values()].find(({ figure }) => figure.element === element);
  if (!diagram) throw new Error('This diagram cannot run here. See Problems for the reason.');
  return diagram;
}
