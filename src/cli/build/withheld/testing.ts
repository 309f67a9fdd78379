/** Sites in memory, at noon UTC on 10 March 2030. */
import { isMarkdownFile } from '../../../document/source/page.ts';
import { FakeMachine } from '../../testing.ts';
import { Withheld } from './withheld.ts';

type Site = Record<string, string>;

class SiteMachine extends FakeMachine {
  override async host(): ReturnType<FakeMachine['host']> {
    const entries = async (folder: string): Promise<string[]> => {
      const inside = [...this.files.keys()].filter((path) => path.startsWith(folder));
      return [...new Set(inside.map((path) => path.slice(folder.length).split('/')[0]!))];
    };
    return { ...(await super.host()), entries };
  }
}

export const front = (lines: string): string => `---\n${lines}\n---\nText`;

/** @param current - The current folder within the site, with a final slash. */
export function reasonIn(files: Site, post: string, current = ''): Promise<string | undefined> {
  const machine = new SiteMachine(
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`/site/${path}`, text])),
  );
  return new Withheld(machine, `/site/${current}`, '/site/', Date.UTC(2030, 2, 10, 12)).reasonFor(`/site/${post}`);
}

export const reasonForText = (text: string): Promise<string | undefined> => reasonIn({ 'a.md': text }, 'a.md');

export const reasonFor = (lines: string): Promise<string | undefined> => reasonForText(front(`title: A\n${lines}`));

export async function withheldIn(files: Site, current = ''): Promise<string[]> {
  const withheld: string[] = [];
  for (const path of Object.keys(files).filter(isMarkdownFile))
    if (await reasonIn(files, path, current)) withheld.push(path);
  return withheld;
}
