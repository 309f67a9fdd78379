/** Simplified Chinese strings for the setting that a slider or a sweep varies. */
import type * as english from '../en/parameter.ts';
import type { Translation } from '../language.ts';

export const parameterWords: Translation<typeof english> = {
  'parameter.auto': '自动',
  'parameter.on': '开',
  'parameter.off': '关',

  'parameter.error.unexpected-target': 'target="{value}"：此图的设置没有目标，请删除该属性',
  'parameter.error.unknown-target': 'target="{value}" 不是组件或链路。可选：{choices}',
  'parameter.error.unknown-setting': '{attribute}="{value}" 不是设置项。可选：{choices}',
  'parameter.error.missing-target': '{name} 需要 target="…"。可选：{choices}',
  'parameter.error.invalid-value': '{attribute}："{value}" 不是{allowed}',
  'parameter.error.too-many-values': 'values 有 {count} 项，上限为 {most}',
  'parameter.error.missing-values': '{name} 需要 values="…; …"，且至少有两个不同的值。每个值须为{allowed}',
};
