/** Takes the author's comments out of the settings that describe a system. */
import { withoutComments } from '../../models/kernel/comments.ts';
import { isFlowchart } from '../../models/system/reading/children.ts';
import { flowchartComments, flowComments } from '../../models/system/reading/comments.ts';
import { partsIn } from './children.ts';

function bareChart(text: string): string {
  const bare = withoutComments(text, flowchartComments);
  // A flowchart without a header may be recognised only by its first comment, so an empty one takes its place.
  return /^\s*%%/.test(text) && !isFlowchart(bare) ? `%% ${bare}` : bare;
}

const bareFlow = (text: string): string => (isFlowchart(text) ? bareChart(text) : withoutComments(text, flowComments));

const bareParts = (text: string): string =>
  text && JSON.stringify(partsIn(text).map(([kind, said]) => [kind, kind === 'chart' ? bareChart(said) : said]));

export const uncommented = { flow: bareFlow, parts: bareParts };
