/** Reads and sets the moment that a figure shows. */
import type { Readouts } from '../../../story/concept.ts';
import { diagramAt, elementAt } from './figures.ts';

export interface FigureState {
  /** In simulated ms. */
  readonly time: number;
  readonly playing: boolean;
  readonly readouts: Readouts;
}

export async function state(figure: number): Promise<FigureState> {
  const { currentTime: time, playing, readouts } = await diagramAt(figure);
  return { time, playing, readouts };
}

export async function seek(figure: number, ms: number): Promise<void> {
  const diagram = await diagramAt(figure);
  diagram.pause();
  await diagram.seek(ms);
}

export function reveal(figure: number): void {
  scrollBy(0, elementAt(figure).getBoundingClientRect().top);
}
