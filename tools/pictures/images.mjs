/** `npm run images -- <kind> [arguments]`: makes one kind of image. Without a kind, it lists them. */
import { spawnSync } from 'node:child_process';
import { root } from '../paths.mjs';

const script = (name) => ['--import', './tools/ts-node-hook.mjs', `tools/pictures/${name}.mjs`];
const poster = ['tools/cli.mjs', 'poster'];

/** Each step is the arguments of a Node process. A kind with `takes` passes the user's arguments on. */
const kinds = {
  screenshots: {
    takes: '[filter…]',
    makes: 'screenshots of every element, width and theme, in shots/out/',
    steps: [script('shots')],
  },
  references: {
    makes: 'the reference pictures that tests compare with, in test/pictures/',
    steps: [script('reference-pictures')],
  },
  docs: { takes: '[name…]', makes: 'the pictures of the docs, in docs/images/', steps: [script('docs')] },
  'demo-stills': {
    makes: "the stills of the demo pages, the gallery and the guide's opening scene",
    steps: [
      ['tools/guide/guide.mjs'],
      [...poster, '--files', 'stills/guide', 'demo/index.html', '--import', 'demo/protocols/guide.js'],
      // The short version takes its stills from the full guide.
      ['tools/guide/guide.mjs'],
      [...poster, '--files', 'stills/blog-post', 'demo/blog-post.html'],
      script('hero-stills'),
      ['node_modules/oxfmt/bin/oxfmt', 'demo/blog-post.html'],
      ['tools/gallery/gallery.mjs'],
    ],
  },
  'page-stills': { takes: 'page.html…', makes: 'the stills of any page, as ds-elements poster does', steps: [poster] },
  'link-preview': { makes: "the guide's image for link previews, demo/open-graph.jpg", steps: [script('open-graph')] },
};

const usage = [
  'npm run images -- <kind> [arguments]\n',
  ...Object.entries(kinds).map(([name, { takes = '', makes }]) => `  ${`${name} ${takes}`.padEnd(24)}${makes}`),
].join('\n');

function refuse(problem) {
  console.error(`${problem}\n\n${usage}`);
  process.exit(1);
}

const [name = '--help', ...args] = process.argv.slice(2);
if (name === '--help') console.log(usage);
else if (!Object.hasOwn(kinds, name)) refuse(`"${name}" is not a kind of image.`);
// Ignoring a filter would rewrite every image of the kind.
else if (args.length > 0 && !kinds[name].takes) refuse(`${name} takes no arguments.`);
else
  for (const step of kinds[name].steps) {
    const { status, error } = spawnSync(process.execPath, [...step, ...args], { cwd: root, stdio: 'inherit' });
    if (error) throw error;
    if (status !== 0) process.exit(status ?? 1);
  }
