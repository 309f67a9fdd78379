/** The options of this test run, from `tools/test/options.mjs`. */
interface Options {
  /** Set by `DS_DEEP=1`. Tests that normally check a sample then check every case. */
  readonly isDeep?: boolean;
  /** Set by `--built`. `/cdn/` then serves the built files. */
  readonly isBuilt?: boolean;
  /** Set by `--only`. In the `shared` files, a test runs only if its title or its code matches these patterns. */
  readonly only?: {
    readonly shared: readonly string[];
    readonly title: string;
    readonly code: string;
    readonly browserCode: string;
  };
}

export const { isDeep = false, isBuilt = false, only } = (globalThis as { dsOptions?: Options }).dsOptions ?? {};
