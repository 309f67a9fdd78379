/** The generated part of `demo/elements.html`: a link to each topic, and a card for each figure. */
import { escaped, quoted } from '../../demo/snippets.js';

/** A still is about as large as its card, so that labels stay legible. */
export const size = { width: 380, height: 300 };
export const stillsFolder = 'stills/gallery';
export const stillPath = ({ id }, scheme) => `${stillsFolder}/${id.slice(3)}-${scheme}.svg`;

function card(figure, isFirst) {
  const { id, scenario, title, summary, terms, markup, replaces = '' } = figure;
  // Links to the cards that this one replaces still lead here.
  const anchors = (replaces.match(/[\w-]+/g) ?? []).map(
    (name) => `<span class="former" id="${figure.tag}-${name}"></span>`,
  );
  return `<li class="card" id="${id}"${scenario ? ` data-scenario="${scenario}" data-terms=${quoted(terms.join(', '))}` : ''}>
    ${anchors.join('')}<picture>
      <source srcset="${stillPath(figure, 'dark')}" media="screen and (prefers-color-scheme: dark)" />
      <img src="${stillPath(figure, 'light')}" alt="" width="${size.width}" height="${size.height}"${isFirst ? '' : ' loading="lazy"'} />
    </picture>
    <h3><a href="#${id}">${escaped(title)}</a></h3>
    <p>${escaped(summary)}</p>
    <code>${escaped(markup)}</code>
  </li>`;
}

function section({ tag, name, anchor, figures }, place) {
  return `<section class="topic" data-tag="${tag}" aria-labelledby="${anchor}">
  <header>
    <h2 id="${anchor}">${escaped(name)}</h2>
    <a href="docs/${tag}.html">Reference<span class="spoken"> for ${tag}</span></a>
  </header>
  <ul>
  ${figures.map((figure, at) => card(figure, place === 0 && at === 0)).join('\n')}
  </ul>
</section>`;
}

export const cardsOf = (topics) => `<nav id="topics" aria-label="Topics">
  <ul class="links">
  ${topics.map(({ anchor, name }) => `<li><a href="#${anchor}">${escaped(name)}</a></li>`).join('\n  ')}
  </ul>
</nav>
${topics.map(section).join('\n')}`;
