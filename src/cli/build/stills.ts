/** The stills of a built page, for print, feeds, link previews and readers without JavaScript. */
import type { Machine } from '../machine.ts';
import { withHeights } from '../../document/space/measure.ts';
import { withoutSpace } from '../../document/space/style-tag.ts';
import type { Plays } from '../../document/source/diagram.ts';
import { encode } from '../../document/source/encoding.ts';
import { readPage } from '../../document/source/page.ts';
import type { Page } from '../../document/source/page.ts';
import { insertStills } from '../stills/insert-stills.ts';
import type { Still } from '../stills/insert-stills.ts';
import { drawPageStills } from '../stills/page-stills.ts';
import { Rasterizer } from '../stills/rasterizer.ts';
import { pageWithoutComments } from './comments.ts';
import type { Post } from './sources.ts';
import { relativeUrl } from './target.ts';

/** The size that most sites ask of a link preview. */
export const previewSize = { width: 1200, height: 630 };

/** A still, with its place and its URL if it is a file. */
export type PostStill = Omit<Still, 'figure'>;

export interface Illustrated {
  /** With the stills and the heights of its diagrams, and without comments, because it is cached. */
  readonly html: string;
  readonly stills: readonly PostStill[];
  /** Why a diagram has no still. */
  readonly failures: readonly string[];
}

/** Reads the rendered page, because there a still can go inside a diagram that came from a fence. */
function readRendered({ name, html }: Post, plays: Plays, machine: Machine): Promise<Page> {
  const path = `${name}.html`;
  const read = async (file: string) => (file === path ? encode(html) : machine.read(file));
  return readPage(path, { ...machine, read }, { plays });
}

/** A diagram that only a browser can run gets no still. */
export async function addStills(post: Post, hasFiles: boolean, plays: Plays, machine: Machine): Promise<Illustrated> {
  const page = await readRendered(post, plays, machine);
  const failures: string[] = [];
  const drawn = await drawPageStills(page, { width: 640, theme: 'light', timeMs: null }, ({ label }, reason) =>
    failures.push(`${label} has no still: ${reason}`),
  );
  const stills = drawn.map((still, at): Still => {
    const file = post.place.replace(/\.html$/, `.still-${at + 1}.svg`);
    return hasFiles ? { ...still, file, url: relativeUrl(file, post.place) } : still;
  });
  const html = pageWithoutComments(withHeights(withoutSpace(await insertStills(page, stills))));
  return { html, stills: stills.map(({ figure: _, ...still }) => still), failures };
}

/** A still as a PNG, centred with a margin, because sites crop a preview of any other shape. */
export async function previewImage({ svg, width, height }: PostStill, machine: Machine): Promise<Uint8Array> {
  const scale = 0.94 * Math.min(previewSize.width / width, previewSize.height / height);
  const place = `translate(${(previewSize.width - width * scale) / 2} ${(previewSize.height - height * scale) / 2}) scale(${scale})`;
  const image = await new Rasterizer(machine).render(
    `<svg xmlns="http://www.w3.org/2000/svg" width="${previewSize.width}" height="${previewSize.height}">` +
      `<rect width="100%" height="100%" fill="#fff"/><g transform="${place}">${svg}</g></svg>`,
  );
  return image.asPng();
}
