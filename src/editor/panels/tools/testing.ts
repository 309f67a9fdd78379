import { reportOn } from '../../check/read.ts';

const chart = 'flowchart LR\n  users --> api["The API"] -.-> db[(Hints)]';

/** A small system in each form of text. */
export const systemForms = {
  tag: '<ds-system flow="users > api > db"></ds-system>\n',
  'tag with a flowchart': `<ds-system>\n<pre>\n${chart}\n</pre>\n</ds-system>`,
  'stand-in': '<div data-ds="system" data-ds-flow="users > api > db"></div>',
  fence: '# Shop\n\n```ds\n<ds-system flow="users > api > db"></ds-system>\n```\n\nThe end.\n',
  'quoted Mermaid fence': `\`\`\`mermaid\n${chart}\n%% ds\n\`\`\``.replace(/^/gm, '> '),
  flowchart: `${chart}\n`,
  flow: 'users > api > db',
};

export const problemsIn = async (text: string): Promise<string[]> =>
  (await reportOn(text)).problems.map((each) => each.text);
