/** The size and name of a shared picture. */
export type ImageType = 'png' | 'svg';

/** A PNG is for slides and posts, even if it is made on a phone. An SVG has the same layout. */
export const imageOptions = (type: ImageType) => ({ type, width: type === 'png' ? 1720 : 860 });

export function imageFile(blob: Blob, type: ImageType, title: string, tag: string): File {
  const name = title
    .toLowerCase()
    .match(/[\p{L}\d]+/gu)
    ?.join('-');
  return new File([blob], `${name?.slice(0, 40) ?? tag}.${type}`, { type: blob.type });
}
