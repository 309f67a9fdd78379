// The reader's choices on the site's pages: light or dark, which defaults to the system preference, and 3D or 2D. Both
// are remembered across tabs and visits.
const root = document.documentElement;
root.classList.add('scripted');

/**
 * Storage throws if the browser blocks it. A choice then lasts only until the page is unloaded.
 *
 * @template Result
 * @param {() => Result} use
 */
const withStorage = (use) => {
  try {
    return use();
  } catch {
    return null;
  }
};

const themeKey = 'ds-elements:theme';

const switchTheme = () => {
  const preferred = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const theme = (root.dataset.theme ?? preferred) === 'dark' ? 'light' : 'dark';
  root.dataset.theme = theme;
  // A reader who switches back follows the system again.
  withStorage(() => (theme === preferred ? localStorage.removeItem(themeKey) : localStorage.setItem(themeKey, theme)));
};

// The diagrams share this choice through the names in src/elements/base/page/view-choice.ts. They keep it only for the
// tab, because they also run on other people's sites, so this script keeps it for later visits.
const viewKey = 'ds-elements:view';

/** @param {string} view */
const chooseView = (view) => {
  root.dataset.dsView = view;
  // The example pages, which do not have this script, read it from here.
  withStorage(() => sessionStorage.setItem(viewKey, view));
  dispatchEvent(new Event('ds-view'));
};

// Only a diagram finds out whether this device draws 3D by default, so the tab keeps the answer for pages that have none.
const defaultViewKey = 'ds-elements:default-view';
let defaultView = withStorage(() => sessionStorage.getItem(defaultViewKey));
let canDraw3d = true;

const otherView = () => (canDraw3d && (root.dataset.dsView ?? defaultView) === '3d' ? '2d' : '3d');

const offerOtherView = () => {
  for (const button of /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('button.view-switch'))) {
    button.dataset.view = otherView().toUpperCase();
    button.textContent = `Show in ${button.dataset.view}`;
    button.disabled = !canDraw3d;
    button.title = canDraw3d ? button.textContent : '3D is not available in this browser';
  }
};

const restoreChoices = () =>
  withStorage(() => {
    const [theme, view] = [localStorage.getItem(themeKey), localStorage.getItem(viewKey)];
    if (theme) root.dataset.theme = theme;
    else delete root.dataset.theme;
    if (view && view !== root.dataset.dsView) chooseView(view);
  });

document.addEventListener('click', ({ target }) => {
  if (!(target instanceof Element)) return;
  if (target.closest('button.theme')) switchTheme();
  if (target.closest('button.view-switch')) chooseView(otherView());
});
document.addEventListener('ds-ready', (event) => {
  // A diagram that its author keeps in 2D says nothing about the device.
  if (Reflect.get(event.target ?? {}, 'view') === '2d') return;
  const { reason } = /** @type {CustomEvent<{ reason?: string }>} */ (event).detail;
  const view = (defaultView = reason ? '2d' : '3d');
  withStorage(() => sessionStorage.setItem(defaultViewKey, view));
  // Any other reason, such as a failed download, may pass.
  canDraw3d = reason !== 'no WebGL 2';
  offerOtherView();
});
// A diagram's own buttons send this event too.
addEventListener('ds-view', () => {
  withStorage(() => localStorage.setItem(viewKey, root.dataset.dsView ?? ''));
  offerOtherView();
});
// The reader may have chosen in another tab, or on a later page, after which Back shows this page as it was left.
addEventListener('storage', ({ key }) => (key === themeKey || key === viewKey) && restoreChoices());
addEventListener('pageshow', ({ persisted }) => persisted && restoreChoices());

restoreChoices();
offerOtherView();

const address = new URL(location.href);
if (address.searchParams.get('view') === '3d') {
  chooseView('3d');
  // Otherwise a reload or Back would undo a later choice of 2D.
  address.searchParams.delete('view');
  history.replaceState(history.state, '', address);
}
