/** Cards beside the picture: facts, bars, columns, lines and lanes. */
import { css } from 'lit';

export const cardStyles = css`
  /*
   * A card that does not fit wraps into a hidden second column. The empty line above the first card lets it wrap too.
   */
  .list {
    display: flex;
    flex-flow: column wrap;
    gap: 10px;
    flex: 0 1 auto;
    min-block-size: 0;
    overflow: hidden;
  }
  .list::before {
    content: '';
    block-size: 0;
    margin-block-end: -10px;
  }
  .list > *,
  .list::before {
    inline-size: 100%;
  }
  .all {
    align-self: flex-start;
    min-block-size: 26px;
    border-radius: 9px;
    font-size: calc(12 * var(--u));
  }
  .words {
    display: flex;
    flex-direction: column;
    gap: 10px;
    flex: none;
  }
  .row {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 10px;
    margin: 0;
    flex: none;
  }
  .row > :last-child:nth-child(odd) {
    grid-column: 1 / -1;
  }
  .card {
    padding: 11px 13px;
    border-radius: 13px;
    background: var(--_card);
    border: 1px solid var(--_hairline);
    flex: none;
    min-inline-size: 0;
    margin: 0;
  }
  .card dt,
  .card-title {
    color: var(--_muted);
    font-size: calc(12 * var(--u));
    font-weight: 500;
    line-height: 1.35;
    margin: 0;
  }
  .card dd {
    font-size: calc(13 * var(--u));
    color: var(--_muted);
    line-height: 1.2;
    margin-block-start: 2px;
  }
  .card dd .value {
    font-size: calc(22 * var(--u));
    letter-spacing: -0.01em;
  }
  .long:not(:last-child:nth-child(odd)) dd .value {
    font-size: calc(16 * var(--u));
    line-height: calc(26.4 * var(--u));
  }
  .card-title {
    display: flex;
    justify-content: space-between;
    gap: 8px;
  }
  .card p {
    margin: 0;
  }
  .card.told {
    border-inline-start: 3px solid var(--_accent);
  }
  .card.now {
    font-size: calc(13 * var(--u));
  }
  .card.now b,
  .strong {
    font-weight: 650;
  }
  .strong {
    font-size: calc(15 * var(--u));
    color: var(--ct, var(--_text));
    margin-block-start: 3px;
  }
  .quiet {
    color: var(--_muted);
    font-size: calc(12 * var(--u));
  }
  .bars {
    display: grid;
    grid-template-columns: fit-content(42%) 1fr max-content;
    align-items: center;
    gap: 7px 12px;
    margin: 9px 0 0;
    padding: 0;
    list-style: none;
    font-size: calc(12 * var(--u));
    font-weight: 650;
  }
  .bars li {
    display: contents;
  }
  .bars .name {
    color: var(--ct);
    overflow-wrap: anywhere;
  }
  .bars .num {
    text-align: end;
  }
  .bar {
    position: relative;
    block-size: 8px;
    border-radius: 4px;
    background: var(--_track);
    forced-color-adjust: none;
    overflow: hidden;
  }
  .bars .faint .bar i {
    opacity: 0.4;
  }
  .columns {
    position: relative;
    display: flex;
    align-items: end;
    gap: 2px;
    block-size: 46px;
    margin: 20px 0 0;
    forced-color-adjust: none;
  }
  .columns i {
    flex: 1;
    position: relative;
    block-size: max(2px, calc(var(--share) * 100%));
    border-radius: 2px 2px 0 0;
    background: var(--c);
  }
  .columns i b {
    position: absolute;
    inset-block-start: -5px;
    inset-inline-start: calc(50% - 5px);
    inline-size: 10px;
    block-size: 10px;
    border-radius: 50%;
    background: var(--c);
    box-shadow: 0 0 0 2px var(--_text);
    z-index: 1;
  }
  .columns em {
    position: absolute;
    inset-block: -4px 0;
    inset-inline-start: calc(var(--at) * 100% - 1px);
    inline-size: 2px;
    background: var(--_text);
  }
  .columns em span {
    position: absolute;
    inset-block-end: 100%;
    inset-inline-end: -2px;
    font: 650 calc(11 * var(--u)) / 1.2 inherit;
    font-family: inherit;
    font-style: normal;
    white-space: nowrap;
  }
  .columns em.m2 span {
    inset-inline: -2px auto;
  }
  .columns em.m1 span {
    display: none;
  }
  .axis {
    display: flex;
    justify-content: space-between;
    margin: 3px 0 0;
  }
  .lines {
    margin: 8px 0 0;
    padding: 0;
    list-style: none;
    font-size: calc(12 * var(--u));
    display: grid;
    gap: 5px;
  }
  .lines li {
    display: flex;
    gap: 8px;
    align-items: baseline;
    min-inline-size: 0;
  }
  .lines li::before {
    content: '';
    flex: none;
    inline-size: 9px;
    block-size: 9px;
    border-radius: 3px;
    background: var(--c);
    forced-color-adjust: none;
  }
  .lines .what {
    overflow-wrap: anywhere;
    min-inline-size: 0;
  }
  .bar i {
    position: absolute;
    inset-block: 0;
    inset-inline-start: calc(var(--from, 0) * 100%);
    inline-size: calc(var(--share) * 100%);
    background: var(--c);
    border-radius: inherit;
  }
  .bar em {
    position: absolute;
    inset-block: 0;
    inset-inline-start: calc(var(--share) * 100% - 1px);
    inline-size: 2px;
    background: var(--_text);
    box-shadow: 0 0 0 1px var(--_surface);
  }
  .lanes {
    display: grid;
    grid-template-columns: fit-content(42%) 1fr;
    gap: 4px 12px;
    align-items: center;
    margin: 8px 0 0;
    padding: 0;
    list-style: none;
  }
  .lanes li {
    display: contents;
  }
  .lanes .name {
    font-weight: 650;
    font-size: calc(12 * var(--u));
    overflow-wrap: anywhere;
  }
  .cells {
    display: flex;
    flex-wrap: wrap;
    gap: 3px;
    min-inline-size: 0;
    overflow: hidden;
    direction: ltr;
    justify-self: start;
    max-inline-size: 100%;
  }
  .cell {
    inline-size: calc(20 * var(--u));
    block-size: calc(20 * var(--u));
    flex: none;
    border-radius: 5px;
    display: grid;
    place-items: center;
    font: 600 calc(12 * var(--u))/1 var(--_mono);
    color: var(--ci, var(--_ink));
    background: var(--cb, var(--_idle-body));
    forced-color-adjust: none;
  }
  .cell.hollow {
    background: none;
    color: var(--_text);
    box-shadow: inset 0 0 0 2px var(--c, var(--_idle));
  }
  .cell.conflict {
    background: none;
    color: var(--_fail-text);
    box-shadow: inset 0 0 0 2px var(--_fail);
    transform: rotate(-7deg);
  }
  .cell.dot::before {
    content: '';
    inline-size: 6px;
    block-size: 6px;
    border-radius: 50%;
    background: currentColor;
  }
  .cell.free {
    background: none;
  }
  .cell.free::before {
    content: '';
    inline-size: 4px;
    block-size: 4px;
    border-radius: 50%;
    background: var(--_grid);
  }
  .dim .name {
    color: var(--_muted);
  }
  .dim .cell:not(.free) {
    background: var(--_idle-body);
    --c: var(--_idle);
  }
  .dim .cell.hollow {
    background: none;
    color: var(--_muted);
  }
`;
