/** The host element and the services shared by all parts of one diagram. */
import type { ReactiveControllerHost } from 'lit';
import type { Changes } from './changes.ts';
import type { Announcer } from './announcer.ts';
import type { Language } from './language.ts';
import type { Problems } from './checks/problems.ts';
import type { Ticker } from './page/frame-loop.ts';
import type { Preferences } from './page/preferences.ts';
import type { Updates } from './page/updates.ts';
import type { ResolvedSettings } from '../../story/settings/resolved-settings.ts';

export interface DiagramContext {
  readonly host: HTMLElement & ReactiveControllerHost & { readonly firstFrame: Promise<unknown> };
  /** Replaced whenever the markup or a reader changes one, so do not keep it. */
  readonly settings: ResolvedSettings;
  readonly ticker: Ticker;
  readonly updates: Updates;
  readonly preferences: Preferences;
  readonly language: Language;
  readonly problems: Problems;
  readonly announcer: Announcer;
  readonly changes: Changes;
}
