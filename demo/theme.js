// The reader's choices on the site's pages: light or dark, which defaults to the system preference, and 3D or 2D.
const root = document.documentElement;
root.classList.add('scripted');
for (const button of document.querySelectorAll('button.theme')) {
  button.addEventListener('click', () => {
    const dark = root.dataset.theme
      ? root.dataset.theme === 'dark'
      : matchMedia('(prefers-color-scheme: dark)').matches;
    root.dataset.theme = dark ? 'light' : 'dark';
  });
}

// The diagrams share this choice through the names in src/elements/base/page/view-choice.ts.
const viewKey = 'ds-elements:view';
const viewButton = /** @type {HTMLButtonElement | null} */ (document.querySelector('button.view-switch'));

function chosenView() {
  try {
    return root.dataset.dsView ?? sessionStorage.getItem(viewKey);
  } catch {
    return null;
  }
}

/** @param {string} view */
function chooseView(view) {
  root.dataset.dsView = view;
  try {
    sessionStorage.setItem(viewKey, view);
  } catch {
    // The choice then lasts only until the page is unloaded.
  }
  dispatchEvent(new Event('ds-view'));
}

const otherView = () => (chosenView() === '3d' ? '2d' : '3d');

function offerOtherView() {
  if (!viewButton) return;
  viewButton.hidden = false;
  viewButton.dataset.view = otherView().toUpperCase();
  viewButton.textContent = `Show in ${viewButton.dataset.view}`;
}

viewButton?.addEventListener('click', () => chooseView(otherView()));
addEventListener('ds-view', offerOtherView);
document.addEventListener('ds-ready', (event) => {
  const { reason } = /** @type {CustomEvent<{ reason?: string }>} */ (event).detail;
  if (reason === 'slow' || reason === 'context-lost') offerOtherView();
});

if (new URLSearchParams(location.search).get('view') === '3d') chooseView('3d');
else if (chosenView()) offerOtherView();
