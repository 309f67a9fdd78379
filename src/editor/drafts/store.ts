/** The drafts in this browser. Each has its own key, so that tabs do not overwrite each other's. */

export interface Draft {
  readonly id: string;
  readonly text: string;
  /** In milliseconds since 1970. */
  readonly savedAt: number;
}

const prefix = 'ds-editor-draft-v1:';

export class DraftStore {
  readonly #storage: () => Storage;

  /** @param storage - Throws if the browser blocks storage. */
  constructor(storage: () => Storage) {
    this.#storage = storage;
  }

  get(id: string): Draft | undefined {
    try {
      const { text, savedAt } = JSON.parse(this.#storage().getItem(prefix + id) ?? '{}') as Partial<Draft>;
      return typeof text === 'string' ? { id, text, savedAt: Number(savedAt) || 0 } : undefined;
    } catch {
      return undefined;
    }
  }

  /** The newest comes first. */
  list(): Draft[] {
    try {
      const storage = this.#storage();
      return Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '')
        .flatMap((key) => (key.startsWith(prefix) && this.get(key.slice(prefix.length))) || [])
        .sort((a, b) => b.savedAt - a.savedAt);
    } catch {
      return [];
    }
  }

  /**
   * Saves a text in place of `previous`, or as a new draft if another tab has changed that one. Throws if storage is
   * blocked or full: no draft is deleted to make room.
   */
  save(text: string, previous?: Draft, savedAt = Date.now()): Draft {
    const isOurs = previous && this.get(previous.id)?.text === previous.text;
    const id = isOurs ? previous.id : Math.random().toString(36).slice(2);
    this.#storage().setItem(prefix + id, JSON.stringify({ text, savedAt }));
    return { id, text, savedAt };
  }

  delete(id: string): void {
    this.#storage().removeItem(prefix + id);
  }
}
