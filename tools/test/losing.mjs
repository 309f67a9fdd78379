/**
 * A network as on a train, for tests: `/lost/<name>/<file>/src/index.ts` answers `/src/index.ts`, but nothing for a file of that
 * name (`webgl~index.ts`: in that folder), or for any where it is `all`, until somebody asks for `/found/<name>`.
 */
const found = new Set();

export async function losing(context, next) {
  const [, name, file, path] = /^\/lost\/([\w-]+)\/([\w.~-]+)(\/.*)$/.exec(context.url) ?? [];
  if (path !== undefined) {
    if (!found.has(name) && (file === 'all' || path.split('?')[0].endsWith(`/${file.replace('~', '/')}`))) {
      context.status = 503;
      return undefined;
    }
    // Whatever a browser calls it, it is the same file.
    context.url = decodeURI(path);
  } else if (context.url.startsWith('/found/')) {
    found.add(context.url.slice('/found/'.length));
    context.body = '';
    return undefined;
  }
  return next();
}
