/** Reads the Markdown of a reference page. */

export const sectionOf = (page: string, title: string): string =>
  page.split('\n## ').find((section) => section.startsWith(`${title}\n`)) ?? '';

/** The rows of a section's table, each with the name in its first cell. `cells` has the other cells. */
export function rowsIn(page: string, title: string) {
  const lines = sectionOf(page, title).match(/^\| \[?`.*/gm) ?? [];
  return lines.map((line) => {
    const [first, ...cells] = line
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll('\\|', '|'));
    return { name: /`(.+?)`/.exec(first!)![1]!, cells };
  });
}
