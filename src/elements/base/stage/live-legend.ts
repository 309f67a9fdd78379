/** Follows the painted picture with the legend above it. */
import { isSame } from '../../../scene/is-same.ts';
import type { LegendEntry } from '../../../story/picture/legend.ts';
import { neededLabels } from '../../../story/picture/needed-entries.ts';
import type { Sight } from '../../../story/picture/needed-entries.ts';

export class LiveLegend {
  #offered: readonly LegendEntry[] = [];
  #listed: readonly string[] = [];

  /** The entries to list. Every render is followed by a paint, which checks the new offer. */
  choose(offered: readonly LegendEntry[]): readonly LegendEntry[] {
    this.#offered = offered;
    return offered.filter(({ label }) => this.#listed.includes(label));
  }

  /** Returns whether the list has changed. During play, it only grows. */
  see(sight: Sight, isPlaying: boolean): boolean {
    const before = this.#listed;
    this.#listed = neededLabels(this.#offered, sight, isPlaying ? before : []);
    return !isSame(before, this.#listed);
  }
}
