/** Caches body geometries, creating each on first use. */
import type { BufferGeometry } from 'three';
import { bodyByKey } from '../bodies/body.ts';
import { bodyGeometry } from './body-geometry.ts';
import type { Detail } from './body-geometry.ts';
import { plain } from './solids.ts';
import type { SolidName } from './render-context.ts';

/** The extent of a unit shape: its radius around the vertical axis, and its reach below and above its origin. */
export interface Reach {
  readonly across: number;
  readonly down: number;
  readonly up: number;
}

function geometryOf(name: SolidName): BufferGeometry {
  const [key, detail] = name.split('@');
  return detail ? bodyGeometry(bodyByKey(key!).parts, Number(detail) as Detail) : plain(name);
}

function measure(solid: BufferGeometry): Reach {
  const { array } = solid.getAttribute('position');
  const reach = { across: 0, down: 0, up: 0 };
  for (let at = 0; at < array.length; at += 3) {
    reach.across = Math.max(reach.across, Math.hypot(array[at]!, array[at + 2]!));
    reach.down = Math.max(reach.down, -array[at + 1]!);
    reach.up = Math.max(reach.up, array[at + 1]!);
  }
  return reach;
}

export class SolidStore {
  readonly #solids = new Map<SolidName, { readonly solid: BufferGeometry; readonly reach: Reach }>();

  #get(name: SolidName): { readonly solid: BufferGeometry; readonly reach: Reach } {
    let known = this.#solids.get(name);
    if (!known) {
      const solid = geometryOf(name);
      known = { solid, reach: measure(solid) };
      this.#solids.set(name, known);
    }
    return known;
  }

  of(name: SolidName): BufferGeometry {
    return this.#get(name).solid;
  }

  reachOf(name: SolidName): Reach {
    return this.#get(name).reach;
  }

  dispose(): void {
    for (const { solid } of this.#solids.values()) solid.dispose();
    this.#solids.clear();
  }
}
