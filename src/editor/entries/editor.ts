/** The editor's page, `demo/editor.html`. */
import '../editor.css';
import '../preview/preview.css';
import '../shell/layout.css';
import '../share/share.css';
import '../code/code.css';
import '../panels/problems.css';
import { byId, setText } from '../../preview/dom.ts';
import { codeExtensions } from '../code/extensions.ts';
import { Drafts } from '../drafts/drafts.ts';
import { showOpenDialog } from '../drafts/open-dialog.ts';
import { connectPasting } from '../drafts/pasting.ts';
import { connectStatus, problemsPanel } from '../panels/problems.ts';
import { follow } from '../preview/follow.ts';
import { coloursPanel } from '../panels/colours/panel.ts';
import { recordPanel } from '../panels/record/panel.ts';
import { reviewPanel } from '../panels/review/panel.ts';
import { seedsPanel } from '../panels/seeds/panel.ts';
import { settingsPanel } from '../panels/settings.ts';
import { wordsPanel } from '../panels/words.ts';
import { Preview } from '../preview/preview.ts';
import { Session } from '../session.ts';
import { share } from '../share/session.ts';
import { connectOffers } from '../shell/offers.ts';
import { connectTabs } from '../shell/tabs.ts';
import { connectFigureList, connectFullPreview, connectHistory } from '../shell/toolbar.ts';
import { fitAboveKeyboard } from '../shell/viewport.ts';

const session: Session = new Session({
  parent: byId('panel-text'),
  extensions: codeExtensions(() => session),
  preview: new Preview(byId('preview')),
  showText: () => showTab('Text'),
  announce: (text) => (byId('announcement').textContent = text),
});
const drafts = new Drafts(session, (text) => setText(byId('alert'), text));
const showTab = connectTabs(session, {
  Words: wordsPanel,
  Settings: settingsPanel,
  Record: recordPanel,
  Seeds: seedsPanel,
  Colours: coloursPanel,
  Review: reviewPanel,
  Problems: problemsPanel,
});

follow(session);
connectHistory(session);
connectFigureList(session);
connectFullPreview();
connectOffers(byId('offer'), session);
connectPasting(byId('pasted'), session, drafts);
fitAboveKeyboard(visualViewport!);
byId('open').addEventListener('click', () => showOpenDialog(byId('open-dialog'), drafts));
byId('share').addEventListener('click', () => share(session));
connectStatus(byId('status'), session);
byId('status').addEventListener('click', () => showTab('Problems'));
session.preview.on('rename', (id) => {
  byId('panel-words').dataset['rename'] = id;
  showTab('Words');
});

const root = document.documentElement;
const showTheme = (): void =>
  void session.preview.setTheme((['light', 'dark'] as const).find((each) => each === root.dataset['theme']) ?? null);
new MutationObserver(showTheme).observe(root, { attributeFilter: ['data-theme'] });
if (root.dataset['theme']) showTheme();

// Tests and benchmarks find the session here, once the first text is open.
void drafts.load().then(() => Object.assign(window, { session }));
