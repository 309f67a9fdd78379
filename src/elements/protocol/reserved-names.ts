/** The names that a protocol's settings cannot have, because each setting becomes a property of its element. */
import { common, overridable } from '../../story/settings/common-settings.ts';

/** The members of every diagram. They are listed, because the command line cannot load the element. */
const diagram = `
  act addController adoptedCallback attributeChangedCallback beforeConnected branch branches canWait concept
  connectedCallback createRenderRoot currentTime describe disconnectedCallback duration enableUpdating engine events
  export findViolation firstUpdated getUpdateComplete hasStarted idOf measures nameOf notes pace pause performUpdate
  permalink play playing prepareRender readSetting readouts readoutsAt ready removeController render requestUpdate
  reset restore scheduleUpdate seek settings shouldUpdate snapshot startUp step summary toClip toHtml toImage update
  updateComplete updated wait wake willUpdate writeSetting`;

/** The members of `HTMLElement` that could pass for a setting. */
const element = `
  accessKey after animate append attributes autocapitalize autocorrect autofocus before blur childNodes children
  class classList className click clientHeight clientLeft clientTop clientWidth closest constructor contains dataset
  dir draggable firstChild focus hidden id inert inputMode isConnected lang lastChild localName matches nextSibling
  nodeName nodeType nodeValue nonce normalize parentNode part popover prefix prepend previousSibling pseudo remove
  role scroll slot spellcheck style tabIndex tagName title translate when`;

const reserved = new Set([...Object.keys(common), ...(diagram + element).trim().split(/\s+/)]);

export const isReserved = (name: string): boolean => reserved.has(name) && !overridable.includes(name);
