/**
 * Remembers what the names in gestures resolve to. Resolving a role or a link first tries the names of every node that
 * may join, which would take longer than drawing the frame.
 */
import type { Picture } from '../../../scene/picture.ts';
import type { Naming } from '../../../story/picture/camera-focus.ts';

export class KnownIds {
  readonly #ids = new Map<string, string>();
  /** The nodes that were drawn when those were resolved, with their names. */
  #cast = '';

  namingFor({ nodes }: Picture, naming: Naming): Naming {
    const { text, nameOf } = naming;
    const cast = nodes.map(({ id }) => `${id}=${nameOf(id)}`).join();
    if (cast !== this.#cast) this.#ids.clear();
    this.#cast = cast;

    const idOf = (name: string): string => {
      if (!this.#ids.has(name)) this.#ids.set(name, naming.idOf(name));
      return this.#ids.get(name)!;
    };
    return { text, nameOf, idOf };
  }
}
