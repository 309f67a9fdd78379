/**
 * Simulates a flaky network for tests. `/lost/<name>/<file>/src/index.ts` serves `/src/index.ts`, but fails with 503
 * for files named `<file>` until `/found/<name>` is requested. `all` matches every file, and `webgl.js` also
 * matches the chunk `webgl-<hash>.js`.
 */
const found = new Set();

export async function losing(context, next) {
  const [, name, file, path] = /^\/lost\/([\w-]+)\/([\w.-]+)(\/.*)$/.exec(context.url) ?? [];
  if (path !== undefined) {
    const withoutHash = path.split('?')[0].replace(/-[A-Z\d]{8}\.js$/, '.js');
    if (!found.has(name) && (file === 'all' || withoutHash.endsWith(`/${file}`))) {
      context.status = 503;
      return undefined;
    }
    // Serve the same file however the browser encodes its URL.
    context.url = decodeURI(path);
    await next();
    // A page that is served with a style loads the library through the same network.
    if (context.query['with-style'] !== undefined)
      context.body = context.body.replace('"/cdn/', `"/lost/${name}/${file}/cdn/`);
    return undefined;
  }
  if (context.url.startsWith('/found/')) {
    found.add(context.url.slice('/found/'.length));
    context.body = '';
    return undefined;
  }
  return next();
}
