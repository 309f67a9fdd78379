/** Simplified Chinese strings for `<ds-value>`. */
import type { ValueWords } from '../words.ts';

export const strings: ValueWords = {
  'value.yes': '是',
  'value.no': '否',

  'value.error.unknown-diagram': 'for="{value}"：本页没有图表使用此 id；可用的有 {ids}',
  'value.error.no-diagram-id': 'for="{value}"：本页没有图表带有 id；请为图表加上一个',
  'value.error.stale-text':
    '文本“{written}”已过时：实际值为 {actual}。请更新它，以便未启用 JavaScript 的读者看到正确的值',
  'value.error.unclosed-tag': '缺少结束标签：请写 <ds-value …></ds-value>',
  'value.error.missing-for': '图表之外的数值需要图表的 id，例如 for="{id}"',
  'value.error.unknown-readout': 'name="{value}" 不是 {tag} 的读数；可用的有 {names}',
};
