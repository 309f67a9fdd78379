/** The addresses that `npm start` and `npm run start:built` answer. */
import { assert } from '../../assert.ts';

interface Server {
  readonly port: number;
  stop(): Promise<void>;
}

// The tool has no types. A computed URL stops the compiler from looking for them.
const { servePages } = await import(new URL('../../../tools/serve/serve-for-tools.mjs', import.meta.url).href);

for (const built of [false, true])
  describe(`the demo server for the ${built ? 'built files' : 'sources'}`, () => {
    let server: Server;
    const origin = (): string => `http://127.0.0.1:${server.port}`;

    async function get(path: string): Promise<{ status: number; type: string | null; url: string; text: string }> {
      const response = await fetch(origin() + path);
      const { status, headers, url } = response;
      return { status, type: headers.get('content-type'), url, text: await response.text() };
    }

    before(async () => {
      server = await servePages({ built });
    });
    after(() => server.stop());

    for (const folder of ['/demo', '/demo/docs']) {
      it(`answers ${folder}/ with its index`, async () => {
        const { status, type, text } = await get(`${folder}/?q=raft`);
        assert.equal(status, 200);
        assert.match(type ?? '', /^text\/html/);
        assert.ok(text === (await get(`${folder}/index.html`)).text);
      });

      it(`adds the final slash to ${folder}, and keeps the query`, async () => {
        assert.equal((await get(`${folder}?q=raft`)).url, `${origin()}${folder}/?q=raft`);
      });
    }

    it("answers with the guide's short version", async () => {
      assert.match((await get('/demo/short.html')).text, /<title>A short visual guide/);
    });

    it('answers 404 for a folder without an index', async () => {
      for (const path of ['/demo/docs/images/', '/demo/missing/', '/demo/missing'])
        assert.equal((await get(path)).status, 404, path);
    });
  });
