/** The network, file system and processes that `preview` and `new` need. See `src/cli/host.ts`. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { access, constants as fileModes, readdir, readFile, stat } from 'node:fs/promises';
import { createServer } from 'node:http';
import nodeModule from 'node:module';
import { availableParallelism, constants, setPriority } from 'node:os';
import { join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { create, realPath, reasonOf, remove } from './files.mjs';
import { glob } from './glob.mjs';
import { removeLeftovers } from './leftovers.mjs';
import { complain } from './terminal.mjs';

const packageRoot = fileURLToPath(new URL('..', import.meta.url));

async function inspect(given) {
  try {
    const path = await realPath(given);
    const stats = await stat(path);
    if (!stats.isFile() && !stats.isDirectory()) return null;
    const stamp = [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join();
    return { path: path.replaceAll(sep, '/'), isFolder: stats.isDirectory(), isEmpty: stats.size === 0, stamp };
  } catch {
    return null;
  }
}

const whyUnreadable = (path) => access(path, fileModes.R_OK).then(() => null, reasonOf);

async function listen(port, respond) {
  const answer = async ({ method, url, headers }, response) => {
    const reply = await respond({ method, url, host: headers.host ?? '', range: headers.range });
    response.writeHead(reply.status, reply.headers);
    if (typeof reply.body !== 'function' || method === 'HEAD') response.end(method === 'HEAD' ? '' : reply.body);
    else if (!response.destroyed)
      response.on(
        'close',
        reply.body((text) => response.write(text)),
      );
  };
  // `localhost` can mean either address, so another program must not answer on one of them.
  const [ipv4, ipv6] = [createServer(answer), createServer(answer)];
  function close() {
    for (const server of [ipv4, ipv6]) server.close().closeAllConnections();
  }
  try {
    await once(ipv4.listen(port, '127.0.0.1'), 'listening');
    await once(ipv6.listen(ipv4.address().port, '::1'), 'listening').catch((error) => {
      // Any other error means that the machine has no IPv6.
      if (error.code === 'EADDRINUSE') throw error;
    });
  } catch (error) {
    close();
    if (error.code === 'EADDRINUSE') return port === 0 ? listen(port, respond) : null;
    throw new Error(`port ${port}: ${reasonOf(error)}`);
  }
  return { port: ipv4.address().port, close };
}

/** @param moduleUrl - The module that exports the function `name`. */
function spawn(name = 'reportOn', moduleUrl = new URL('../dist/cli/main.js', import.meta.url).href) {
  const child = fork(fileURLToPath(new URL('worker.mjs', import.meta.url)), [moduleUrl, name], { execArgv: [] });
  const waiting = [];
  const fail = () => waiting.splice(0).forEach(({ reject }) => reject(new Error('the background process stopped')));
  child.on('message', (result) => waiting.shift()?.resolve(result));
  child.on('exit', fail).on('error', fail);
  try {
    setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // It already has a lower priority.
  }
  return {
    call: (input) =>
      new Promise((resolve, reject) => {
        waiting.push({ resolve, reject });
        child.send(input);
      }),
    stop: () => child.kill(),
  };
}

/** Node 26 warns about `register()`, and Node 20 has nothing else. */
async function addHooks() {
  if (nodeModule.registerHooks) nodeModule.registerHooks({ ...(await import('./import-hooks.mjs')) });
  else nodeModule.register('./import-hooks.mjs', import.meta.url);
}

let hooked;

async function importModule(path, library) {
  globalThis[Symbol.for('ds-elements.cli')] = library;
  await (hooked ??= addHooks());
  const entry = await inspect(path);
  if (entry?.isFolder) throw new Error('it is a folder');
  const reason = await whyUnreadable(path);
  const isInCollection = /^no such file/.test(reason) && /(^|\/)(ds-elements|cdn)\/protocols\//.test(path);
  if (reason && !isInCollection) throw new Error(reason);
  // Only a name that starts with the package's asks for its copy.
  if (reason && !/^(npm:)?ds-elements\//.test(path))
    complain(`--import ${path}: note: there is no such file, so the installed collection is used`);
  // The hooks apply to what a module with `?protocol` in its URL imports.
  const target = JSON.stringify(entry ? pathToFileURL(path).href : path);
  await import(`data:text/javascript,${encodeURIComponent(`import ${target};`)}//?protocol`).catch((error) => {
    const advice = /\b(document|window|customElements) is not defined/.test(error?.message)
      ? '. There is no page here, so move the protocol to a file of its own'
      : '';
    throw new Error(`${error?.name === 'SyntaxError' ? error : (error?.message ?? error)}${advice}`);
  });
}

export const host = {
  importModule,
  inspect,
  whyUnreadable,
  glob,
  create,
  remove,
  removeLeftovers,
  entries: (folder) => readdir(folder).catch(() => []),
  // Not resolved as a URL, which would read `%2e%2e` as `..`.
  readPackage: (path) => readFile(join(packageRoot, path)).catch(() => null),
  packageStamp: async () => (await inspect(join(packageRoot, 'dist/cli/main.js')))?.stamp ?? null,
  listen,
  spawn,
  cores: availableParallelism(),
  interrupted: () => Promise.race(['SIGINT', 'SIGTERM'].map((signal) => once(process, signal))),
};
