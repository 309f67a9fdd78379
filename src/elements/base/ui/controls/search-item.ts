/** The "Find a violation" item of the ⋯ menu. */
import { fetchWords } from '../../../../story/text/languages.ts';
import { loadPart } from '../../page/load-part.ts';
import type { OwnSheet } from './custom-sheet.ts';
import type { Searchable } from './search-sheet.ts';

export const searchSheet = (host: Element): OwnSheet => ({
  label: 'ui.search',
  isOffered() {
    const session = (host as Partial<Searchable>).engine?.session;
    // The result replaces the run, which would conflict with reading steps or a leader diagram.
    const isFree = session?.steps.length === 0 && !session.leader && !session.actions.readonly;
    return isFree && Boolean(session.concept.expects?.length);
  },
  async load(view, close) {
    const [{ SearchSheet }] = await Promise.all([
      loadPart(() => import('./search-sheet.ts')),
      fetchWords(view.language, 'search', loadPart),
    ]);
    return new SearchSheet(host as Searchable, view, close);
  },
});
