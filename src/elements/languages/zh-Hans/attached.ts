/** Simplified Chinese for charts, sequence diagrams and sliders. */
import type * as english from '../en/attached.ts';
import type { Translation } from '../language.ts';

export const attachedWords: Translation<typeof english, english.AttachedAdvice> = {
  'attached.time': '模拟时间',
  'attached.time.of': '{time}，共 {end}',
  'attached.table': '数据表',

  'for="{value}" names too many diagrams. The limit is {most}': 'for="{value}" 指定的图过多，上限为 {most}',
  '{tag} needs a diagram. Give the diagram an id and name it in for="…"':
    '{tag} 需要一个图。请为图设置 id，并写在 for="…" 中',
  '{tag} needs for="…" with the id of a diagram: {ids}': '{tag} 需要在 for="…" 中写明图的 id：{ids}',
  'for="{value}": no diagram has the id "{id}". Choose from: {ids}':
    'for="{value}"：没有 id 为 "{id}" 的图。可选：{ids}',
};
