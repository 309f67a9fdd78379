/** The `<style>` element of a snippet, which is marked so that it can be found when an author pastes the snippet back. */
export const styleTag = (css: string): string => css && `<style data-ds-space>${css}</style>`;

/** Removes what an earlier copy added, because an edit may have made it outdated. */
export const withoutSpace = (text: string): string =>
  text
    .replace(/<(style|script) data-ds-space(?:="")?>[^<]*<\/\1>\n?/g, '')
    .replace(/\r?\n[ \t>]*%% Reserved height: \d+px narrow, \d+px wide[ \t]*$/gm, '')
    .replace(
      / style="(?<=<[a-z][^<>]*)(?:--ds-(?:narrow|wide)-height: ?\d+px;? ?)+([^"]*)"/g,
      (_, rest: string) => rest && ` style="${rest}"`,
    );
