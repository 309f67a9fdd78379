/** The first module of a previewed page. It hands the page to the preview before the library or any other module changes it. */

if (window === parent) location.replace(`/?page=${location.pathname.slice(1).replace(/[&+]/g, encodeURIComponent)}`);
// A page that the author embeds in another one has no listener here, and is left alone.
else frameElement?.dispatchEvent(new Event('ds-preview-parsed'));

export {};
