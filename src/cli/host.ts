/** What `preview` and `new` need from Node, besides a `Machine`. `bin/host.mjs` implements it. */

export interface Entry {
  /** Absolute, with `/` as the separator and symbolic links resolved. */
  readonly path: string;
  readonly isFolder: boolean;
  readonly isEmpty: boolean;
  /** Changes whenever the file is written or replaced. */
  readonly stamp: string;
}

export interface HttpRequest {
  readonly method: string;
  readonly url: string;
  /** The `Host` header. */
  readonly host: string;
  /** The `Range` header. */
  readonly range?: string | undefined;
}

/** Starts a streaming response. Returns a function to call when the client disconnects. */
export type Stream = (write: (text: string) => void) => () => void;

export interface HttpReply {
  readonly status: number;
  readonly headers: { readonly [name: string]: string };
  readonly body: string | Uint8Array | Stream;
}

export interface Listener {
  readonly port: number;
  close(): void;
}

export interface Background<Input, Output> {
  /** Rejects if the process stops first. */
  call(input: Input): Promise<Output>;
  stop(): void;
}

export interface Host {
  /** Null unless the path resolves to a regular file or a folder. */
  inspect(path: string): Promise<Entry | null>;
  /** Such as "permission denied", to explain a null from `inspect()`. Null if the file or folder can be read. */
  whyUnreadable(path: string): Promise<string | null>;
  /** The names in a folder. None if it cannot be read. */
  entries(folder: string): Promise<string[]>;
  /**
   * The files and folders that a pattern matches, sorted. Only `*`, `?` and `**` are special. They ignore case, and skip
   * hidden entries and `node_modules`. Rejects with a message if a folder cannot be read.
   */
  glob(pattern: string): Promise<string[]>;
  /** Writes a new file, creating parent folders. Resolves to false if the path exists. */
  create(path: string, bytes: Uint8Array): Promise<boolean>;
  /** Deletes a file if it exists, and the folders below `root` that are then empty. Both are as in `Entry.path`. */
  remove(path: string, root: string): Promise<void>;
  /**
   * Deletes the temporary files that a killed command has left in a folder, but not those of a running command.
   *
   * @param isDeep - Whether to search its subfolders too, except for hidden ones. Those that become empty are deleted.
   */
  removeLeftovers(folder: string, isDeep: boolean): Promise<void>;
  /** A file of this package, such as `cdn/ds-elements.js`. Null if there is none. */
  readPackage(path: string): Promise<Uint8Array | null>;
  /** Changes whenever this package is installed or built again. Null if it has not been built. */
  packageStamp(): Promise<string | null>;
  /** Listens on loopback. Null if the port is in use. `respond` must not reject. */
  listen(port: number, respond: (request: HttpRequest) => Promise<HttpReply>): Promise<Listener | null>;
  /** Starts a low-priority process in which each call runs a function of `main.ts`, by default `reportOn`. */
  spawn<Input, Output>(name?: 'searchBatch'): Background<Input, Output>;
  /** Runs an author's module once. Where it imports the library, it gets `library`. Rejects with a reason. */
  importModule(path: string, library: object): Promise<void>;
  /** How many processes can run at once. */
  readonly cores: number;
  /** Resolves on Ctrl+C. */
  interrupted(): Promise<unknown>;
}
