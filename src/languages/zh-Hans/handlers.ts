/** Simplified Chinese strings for stepping through a protocol's handlers. */
import type { HandlersWords } from '../words.ts';

export const strings: HandlersWords = {
  'handlers.title': '处理函数',
  'handlers.previous': '上一个处理函数',
  'handlers.next': '下一个处理函数',
  'handlers.close': '关闭检查器',
  'handlers.start': '各节点启动。',
  'handlers.time-passes': '时间流逝。',
  'handlers.receives': '{node} 收到 {peer} 发来的“{type}”。',
  'handlers.arrived': '收到',
  'handlers.read': '读取',
  'handlers.changed': '更改',
  'handlers.timers': '定时器',
  'handlers.sent': '发送',
  'handlers.reported': '记录',
  'handlers.nothing': '无',
  'handlers.cleared': '已清除',
  'handlers.sent-at': '{message}，发送于 {time}',
  'handlers.to': '发往 {to}',
  'handlers.from-to': '{from} 发往 {to}',
  'handlers.change': '{name} 从 {before} 变为 {value}',
  'handlers.causes': '导致违反的步骤',
  'handlers.share': '{total} 步中的 {count} 步',
  'handlers.omitted': '另有 {count} 个更间接的原因未列出。',
  'handlers.logs': '按索引对齐的单元',
};
