export const noFiles = 'the editor does not load files';

/** The check's advice for the command line, and what applies in the editor. */
const rewordings: readonly (readonly [RegExp, string])[] = [
  // These count from the start of the chart, which would contradict the line number beside them.
  [/^<[^>]+> (?:Flowchart, line \d+|Line \d+ of the sequence diagram): /, ''],
  // The check spells out the action in its long form, and the line number already says which one is meant.
  [/^<ds-at (?:"[^"]*"|[^">])*> has no effect: /, 'No effect: '],
  // The status bar has room for only a few words.
  [/^No effect: .* has no action (\S+)\. Did you mean do="([^"]+)"\?$/, 'Unknown action “$1”. Did you mean “$2”?'],
  [/\. List them with ds-elements attempts/, ''],
  [/To run its code, add --import .*/, 'The editor runs no scripts, so check it with the command-line tool'],
  [/only files of this site can be read$/, noFiles],
  [/To edit the story, run: ds-elements new \S+$/, 'To edit the story, choose “Write out the story” in Words.'],
  [/ds-elements run lists its captions/, 'the Words panel lists its captions'],
  [/unless ds-elements poster or build labels/, 'unless the command-line tool labels'],
];

export const forEditor = (text: string): string =>
  rewordings.reduce((result, [advice, own]) => result.replace(advice, own), text);
