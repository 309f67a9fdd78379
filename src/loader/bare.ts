/**
 * `ds-elements.min.js`: what unpkg and jsDelivr serve for the bare package URL, to both classic scripts and modules.
 * unpkg redirects to the file, but jsDelivr does not, so relative URLs would not find the other files.
 */
import { loaderBeside } from './bare-url.ts';
import { whenParsed } from './when-parsed.ts';
import { version } from '../story/version.ts';

// Modules have no `currentScript`, even when loaded by import(). Fall back to the URL in a stack trace.
const scriptUrl =
  (document.currentScript as HTMLScriptElement | null)?.src ||
  /https?:[^\s)]+?(?=:\d+:\d+)/.exec(new Error().stack ?? '')?.[0];
void whenParsed().then(() => import(loaderBeside(scriptUrl ?? document.baseURI, version)));
