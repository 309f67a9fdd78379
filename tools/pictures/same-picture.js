/**
 * Whether two encoded images show the same, frame by frame. Two screenshots of one picture differ in their bytes,
 * because compression spreads the smallest change in antialiasing. This runs in a page, so it has no imports.
 *
 * @param {string} type - Their MIME type.
 * @param {string} old - In Base64.
 * @param {string} taken - In Base64.
 */
export async function isSamePicture(type, old, taken) {
  // Of 255, and about twice the noise. A pixel shows a changed letter, and the mean of a block a slightly changed colour.
  const [pixelLimit, blockLimit, side] = [48, 4, 16];

  async function* framesOf(base64) {
    const data = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
    const decoder = new globalThis.ImageDecoder({ type, data });
    await Promise.all([decoder.tracks.ready, decoder.completed]);
    for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack.frameCount; frameIndex++) {
      const { image } = await decoder.decode({ frameIndex });
      const { displayWidth: width, displayHeight: height, duration } = image;
      const context = new globalThis.OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true });
      context.drawImage(image, 0, 0);
      image.close();
      yield { width, height, duration, data: context.getImageData(0, 0, width, height).data };
    }
  }

  function isSameFrame({ width, height, duration, data }, other) {
    if (width !== other.width || height !== other.height || duration !== other.duration) return false;
    const columns = Math.ceil(width / side);
    const sums = new Int32Array(4 * columns * Math.ceil(height / side));
    for (let at = 0; at < data.length; at++) {
      const difference = data[at] - other.data[at];
      if (Math.abs(difference) > pixelLimit) return false;
      const pixel = Math.floor(at / 4);
      const block = Math.floor(pixel / width / side) * columns + Math.floor((pixel % width) / side);
      sums[4 * block + (at % 4)] += difference;
    }
    return sums.every((sum) => Math.abs(sum) <= blockLimit * side * side);
  }

  // A damaged file counts as changed, so that it is replaced.
  const first = await Array.fromAsync(framesOf(old)).catch(() => []);
  const second = await Array.fromAsync(framesOf(taken));
  return first.length === second.length && first.every((frame, at) => isSameFrame(frame, second[at]));
}
