/** The shape of a built-in language. */
type Fetch = () => Promise<{ readonly strings: { readonly [key: string]: string } }>;

/** The exports of `<tag>/index.ts`: loaders for the base strings and for each concept's. */
export interface Language {
  readonly base: Fetch;
  readonly concepts: { readonly [slug: string]: Fetch };
}

/** The ids in all the tables that an English file exports. */
export type IdsIn<Parts> = { readonly [Part in keyof Parts]: keyof Parts[Part] & string }[keyof Parts];

/** A table in another language: the ids of the English file and of the model. A missing id falls back to English. */
export type Translation<English, ModelIds extends string = never> = {
  readonly [Key in IdsIn<English> | ModelIds]?: string;
};
