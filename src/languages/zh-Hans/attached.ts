/** Simplified Chinese strings for charts, sequence diagrams and sliders. */
import type * as english from '../en/attached.ts';
import type { Translation } from '../language.ts';

export const attachedWords: Translation<typeof english> = {
  'attached.time': '模拟时间',
  'attached.time.of': '{time}，共 {end}',
  'attached.unavailable': '在你更改之后不可用。',
  'attached.table': '数据表',

  'attached.error.too-many-diagrams': 'for="{value}" 指定的图过多，上限为 {most}',
  'attached.error.no-diagram': '{tag} 需要一个图。请为图设置 id，并写在 for="…" 中',
  'attached.error.missing-for': '{tag} 需要在 for="…" 中写明图的 id：{ids}',
  'attached.error.unknown-diagram': 'for="{value}"：没有 id 为 "{id}" 的图。可选：{ids}',
};
