/** Simplified Chinese for the setting that a slider or a sweep varies. */
import type * as english from '../en/parameter.ts';
import type { Translation } from '../language.ts';

export const parameterWords: Translation<typeof english, english.ParameterAdvice> = {
  'parameter.auto': '自动',
  'parameter.on': '开',
  'parameter.off': '关',

  'target="{value}": the settings of this diagram have no target. Remove the attribute':
    'target="{value}"：此图的设置没有目标，请删除该属性',
  'target="{value}" is not a part or link. Choose from: {choices}': 'target="{value}" 不是组件或链路。可选：{choices}',
  '{attribute}="{value}" is not a setting. Choose from: {choices}': '{attribute}="{value}" 不是设置项。可选：{choices}',
  '{name} needs target="…". Choose from: {choices}': '{name} 需要 target="…"。可选：{choices}',
  '{attribute}: "{value}" is not {allowed}': '{attribute}："{value}" 不是{allowed}',
  'values has {count} items. The limit is {most}': 'values 有 {count} 项，上限为 {most}',
  '{name} needs values="…; …" with at least two different values. Each must be {allowed}':
    '{name} 需要 values="…; …"，且至少有两个不同的值。每个值须为{allowed}',
};
