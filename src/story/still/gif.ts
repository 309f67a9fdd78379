/** Encodes frames as a looping GIF. No DOM. gifenc takes one frame at a time, so a long animation fits in a phone's memory. */
import * as gifenc from 'gifenc';
import type { Palette } from 'gifenc';

// Node loads the CommonJS build, which has only a default export.
const main = gifenc.default;
const { GIFEncoder, quantize, nearestColorIndex } = typeof main === 'function' ? gifenc : main;

type Pixels = Uint8Array | Uint8ClampedArray;

export interface GifSource {
  readonly width: number;
  readonly height: number;
  /** The time of each frame, as passed to `framesAt`. */
  readonly times: readonly number[];
  /** How long each frame is shown. */
  readonly frameMs: number;
  /** Extra time to show the frame at a time. */
  readonly pauses?: ReadonlyMap<number, number>;
  /** The opaque RGBA pixels at each of these times. It is called for a sample of the frames, and then for all. */
  readonly framesAt: (times: readonly number[]) => AsyncIterable<Pixels> | Iterable<Pixels>;
  /** Called after each frame with the progress, 0–1. */
  readonly onProgress?: ((share: number) => void) | undefined;
}

/** The palette index of a pixel that is the same as in the previous frame. */
const UNCHANGED = 255;
const KEEP_PREVIOUS_FRAME = 1;
const SAMPLED_FRAMES = 16;
/** The most frequent colours are kept exactly, because quantizing turns soft gradients into bands. */
const EXACT_COLOURS = 80;
/** Time to read the last caption before the loop restarts. */
const LAST_FRAME_MS = 2000;

/** One number for each pixel, which is quicker to compare than its channels. */
const coloursOf = ({ buffer, byteOffset, length }: Pixels): Int32Array =>
  new Int32Array(buffer, byteOffset, length / 4);
const channelsOf = (colour: number): number[] => [...new Uint8Array(Int32Array.of(colour).buffer, 0, 3)];

function countColours(colours: Int32Array, counts: Map<number, number>): void {
  for (let start = 0, end = 0; start < colours.length; start = end) {
    const colour = colours[start]!;
    while (end < colours.length && colours[end] === colour) end++;
    counts.set(colour, (counts.get(colour) ?? 0) + end - start);
  }
}

/** One palette for all frames: with one each, moving packets would leave trails. */
async function paletteOf({ times, framesAt }: GifSource): Promise<Palette> {
  const counts = new Map<number, number>();
  const stride = Math.ceil(times.length / SAMPLED_FRAMES);
  const sample = times.filter((_, frame) => (times.length - 1 - frame) % stride === 0);
  for await (const pixels of framesAt(sample)) countColours(coloursOf(pixels), counts);
  const colours = [...counts].sort((a, b) => b[1] - a[1]).map(([colour]) => channelsOf(colour));
  if (colours.length <= UNCHANGED) return colours;
  const rest = Uint8Array.from(colours.slice(EXACT_COLOURS).flatMap((rgb) => [...rgb, 255]));
  return [...colours.slice(0, EXACT_COLOURS), ...quantize(rest, UNCHANGED - EXACT_COLOURS)];
}

/** Returns a function that gives the palette indexes of the next frame, which are valid until its next call. */
function changeFinder(palette: Palette, length: number): (colours: Int32Array) => Uint8Array {
  const nearest = new Map<number, number>();
  // Transparent at first, unlike any frame.
  const previous = new Int32Array(length);
  const shown = new Uint8Array(length).fill(UNCHANGED);
  const indexes = new Uint8Array(length);
  return (colours) => {
    indexes.fill(UNCHANGED);
    for (let at = 0; at < colours.length; at++) {
      const colour = colours[at]!;
      if (colour === previous[at]) continue;
      let index = nearest.get(colour);
      if (index === undefined) nearest.set(colour, (index = nearestColorIndex(palette, channelsOf(colour))));
      if (index !== shown[at]) indexes[at] = shown[at] = index;
    }
    previous.set(colours);
    return indexes;
  };
}

export async function encodeGif(source: GifSource): Promise<Uint8Array<ArrayBuffer>> {
  const { width, height, times, frameMs, pauses, framesAt, onProgress } = source;
  const palette = await paletteOf(source);
  const changesIn = changeFinder(palette, width * height);
  const encoder = GIFEncoder();
  let frame = 0;
  for await (const pixels of framesAt(times)) {
    encoder.writeFrame(changesIn(coloursOf(pixels)), width, height, {
      ...(frame === 0 && { palette: Array.from({ length: 256 }, (_, index) => palette[index] ?? [0, 0, 0]) }),
      delay: Math.max(frame === times.length - 1 ? LAST_FRAME_MS : 0, frameMs + (pauses?.get(times[frame]!) ?? 0)),
      transparent: frame > 0,
      transparentIndex: UNCHANGED,
      dispose: KEEP_PREVIOUS_FRAME,
    });
    frame += 1;
    onProgress?.(frame / times.length);
  }
  encoder.finish();
  return encoder.bytes();
}
