import { assert } from '../assert.ts';

// The tools have no types. A computed URL stops the compiler from looking for them.
const { editorFiles } = (await import(new URL('../../tools/docs/editor-files.mjs', import.meta.url).href)) as {
  editorFiles(): Promise<ReadonlyMap<string, string>>;
};

it('the site has the licences of the packages in the editor, including indirect ones', async () => {
  const files = await editorFiles();
  const notices = files.get('demo/editor/THIRD-PARTY.txt')!.split('\n## ');
  for (const name of [
    '@codemirror/view',
    '@lezer/lr',
    'dompurify',
    'entities',
    'fflate',
    'linkify-it',
    'lit-html',
    'parse5',
  ])
    assert.match(notices.find((notice) => notice.startsWith(`${name} `)) ?? name, /copyright/i);
  assert.match(files.get('demo/editor/editor.js')!, /^\/\*!.*THIRD-PARTY\.txt/);
});
