/** The gallery's content: for each element, the figures in `figures/` and its introduction. */
import { catalogue } from '../../demo/catalogue.js';
import { escaped } from '../../demo/snippets.js';
import { figureFiles } from '../figures/files.mjs';

/** Published anchors that differ from the slug. */
const anchors = {
  'cap-theorem': 'cap',
  'hash-ring': 'ring',
  'load-balancer': 'balancer',
  'message-queue': 'queue',
  'network-partition': 'partition',
  'raft-cluster': 'raft',
  'service-mesh': 'mesh',
  'two-phase-commit': 'commit',
};

/** An edit can cost a tag without `scenario` its introduction. The text is for pages without JavaScript. */
const markupOf = (tag, scenario, summary) => `<${tag} scenario="${scenario}">\n  ${escaped(summary)}\n</${tag}>`;

const figuresOf = ({ tag }) =>
  figureFiles(tag.slice(3)).map((figure) => ({
    ...figure,
    id: `${tag}-${figure.scenario}`,
    tag,
    markup: markupOf(tag, figure.scenario, figure.summary),
  }));

function bareTag({ tag, name, lede, intro = 'intro' }) {
  return {
    id: tag,
    tag,
    title: `${name}: introduction`,
    summary: lede,
    terms: [],
    markup: markupOf(tag, intro, lede),
  };
}

export function readTopics() {
  const figures = [...catalogue.flatMap(figuresOf), ...catalogue.map(bareTag)];
  // The chapters have the closer pictures, so the page opens on them.
  const [overview, ...chapters] = catalogue;
  return [...chapters, overview]
    .map(({ tag, name }) => ({
      tag,
      name,
      anchor: `${anchors[tag.slice(3)] ?? tag.slice(3)}-title`,
      figures: figures.filter((figure) => figure.tag === tag),
    }))
    .filter((topic) => topic.figures.length > 0);
}
