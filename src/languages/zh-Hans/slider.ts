/** Simplified Chinese strings for the slider. */
import type * as english from '../en/slider.ts';
import type { Translation } from '../language.ts';
import { attachedWords } from './attached.ts';
import { parameterWords } from './parameter.ts';

export const strings: Translation<typeof english> = {
  ...attachedWords,
  ...parameterWords,
  'slider.colon': '：',

  'slider.error.invalid-range': 'min（{min}）必须小于 max（{max}）',
  'slider.error.invalid-step': 'step 必须大于 0 且不超过 {most}',
  'slider.error.label-count': 'labels 有 {count} 项，但值有 {values} 个。请用分号分隔各标签',
  'slider.error.unknown-action': 'target="{value}" 不是此图中任何 <ds-at> 的 id。可选：{choices}',
  'slider.error.no-action': 'target="{value}"：此图中没有使用该 id 的 <ds-at>。请添加该 id，或删除 target 以更改设置',
  'slider.error.unknown-argument': 'name="{value}" 不在该 <ds-at> 的命令中。请在命令中添加，或选择：{choices}',
  'slider.error.refused-value': '{name} 可取 {value}，但该操作会拒绝此值（{why}）。请修改 min、max 或 values',
};
