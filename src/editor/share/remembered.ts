/** The name of the last choice, because an author's next figure usually goes to the same place. */
const key = 'ds-share';
let latest: string | undefined;

export function remembered(): string | undefined {
  try {
    return latest ?? localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

export function remember(name: string): void {
  latest = name;
  try {
    localStorage.setItem(key, name);
  } catch {
    // Storage is full or blocked, so the choice lasts only as long as the page.
  }
}
