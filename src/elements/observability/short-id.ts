/** The first four digits of an id, after the zeros that pad a 64-bit or shorter one. */
export const shortId = (id: string): string => id.replace(/^(?:0000)+(?=.)/, '').slice(0, 4);
