import type { Host } from './host.ts';
import type { Machine } from './machine.ts';

export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

export const utf16 = (text: string): Uint8Array =>
  new Uint8Array(Uint16Array.from(text, (each) => each.charCodeAt(0)).buffer);

interface Ended {
  readonly signal: string | null;
  readonly stdout: string;
  readonly stderr: string;
}

export const { process } = globalThis as unknown as {
  process: {
    execPath: string;
    platform: string;
    env: object;
    getBuiltinModule(name: 'node:util'): Pick<Machine, 'parseArgs'>;
  };
};

// A variable keeps bundlers from resolving it.
const processesName = 'node:child_process';

/** Runs a module in a process of its own. In the `shell` command, `"$@"` stands for that process. */
export async function runNode(code: string, cwd: string, shell?: string, env?: object): Promise<Ended> {
  const { spawnSync } = (await import(processesName)) as {
    spawnSync(command: string, args: readonly string[], options: object): Ended;
  };
  const node = [process.execPath, '--input-type=module', '-e', code];
  const [command, ...args] = shell ? ['sh', '-c', shell, 'sh', ...node] : node;
  return spawnSync(command!, args, { cwd, env: { ...process.env, ...env }, encoding: 'utf8' });
}

export const rendererUrl = new URL('../../bin/rasterize.mjs', import.meta.url).href;

export const realRenderer = () => import(rendererUrl) as Promise<Pick<Machine, 'rasterize' | 'rasterizeFrames'>>;

/** A fake machine with in-memory files that records all output and writes. */
export class FakeMachine implements Machine {
  readonly files: Map<string, Uint8Array>;
  readonly said: string[] = [];
  readonly complaints: string[] = [];
  readonly written: string[] = [];
  readonly progressed: string[] = [];
  readonly rasterized: string[] = [];
  readonly locked = new Set<string>();

  constructor(files: Record<string, string | Uint8Array>) {
    this.files = new Map(
      Object.entries(files).map(([name, content]) => [name, typeof content === 'string' ? bytes(content) : content]),
    );
    // The commands copy a machine to add to it, which keeps only its own properties.
    for (const name of Object.getOwnPropertyNames(FakeMachine.prototype) as 'read'[])
      this[name] = this[name].bind(this);
  }

  read(path: string): Promise<Uint8Array> {
    const content = this.files.get(path);
    return content ? Promise.resolve(content) : Promise.reject(new Error('no such file or directory'));
  }

  write(path: string, content: Uint8Array): Promise<void> {
    if (this.locked.has(path)) return Promise.reject(new Error('permission denied'));
    this.files.set(path, content);
    this.written.push(path);
    return Promise.resolve();
  }

  async writeAll(files: Iterable<readonly [string, Uint8Array]>): Promise<void> {
    const all = [...files];
    const locked = all.find(([path]) => this.locked.has(path));
    if (locked) throw new Error(`${locked[0]}: cannot be written: permission denied`);
    for (const [path, content] of all) await this.write(path, content);
  }

  beside(file: string, path: string): string {
    return file.includes('/') ? `${file.slice(0, file.lastIndexOf('/'))}/${path}` : path;
  }

  parseArgs(...[config]: Parameters<Machine['parseArgs']>): ReturnType<Machine['parseArgs']> {
    return process.getBuiltinModule('node:util').parseArgs(config);
  }

  print(line: string): void {
    this.said.push(line);
  }

  complain(line: string): void {
    this.complaints.push(line);
  }

  progress(line: string): void {
    this.progressed.push(line);
  }

  async rasterize(svg: string): ReturnType<Machine['rasterize']> {
    this.rasterized.push(svg);
    return (await realRenderer()).rasterize(svg);
  }

  async *rasterizeFrames(...[svgs, size]: Parameters<Machine['rasterizeFrames']>): AsyncIterable<Uint8Array> {
    const { rasterized } = this;
    async function* recorded(): AsyncIterable<string> {
      for await (const svg of svgs) {
        rasterized.push(svg);
        yield svg;
      }
    }
    yield* (await realRenderer()).rasterizeFrames(recorded(), size);
  }

  /** The real host, which does not see `files`. */
  async host(): ReturnType<Machine['host']> {
    return ((await import(new URL('../../bin/host.mjs', import.meta.url).href)) as { host: Host }).host;
  }

  text(path: string): string {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(this.files.get(path));
  }
}
