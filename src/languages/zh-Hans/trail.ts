/** Simplified Chinese strings for the trail. */
import type * as english from '../en/trail.ts';
import type { Translation } from '../language.ts';

export const strings: Translation<typeof english> = {
  'trail.heading': '事情的经过',
  'trail.between': '{from} 发给 {to}：',
  'trail.lost': '{message}：丢失',
  'trail.unsent': '{message}：从未发出',
  'trail.crashes': '{name} 崩溃',
  'trail.times-out': '{name} 超时',
  'trail.takes-over': '{name} 被提升',
  'trail.write': '写入 {item}',
  'trail.saved': '已确认',
  'trail.copy': '复制',
  'trail.read': '读取 {key}',
  'trail.answer': '响应',
  'trail.no-value': '{key} 没有值',
  'trail.heartbeat': '心跳',
  'trail.vote-for-me': '投票请求',
  'trail.yes': '赞成票',
  'trail.prepare': '准备',
  'trail.commit': '提交',
  'trail.abort': '中止',
  'trail.decision': '决定',
  'trail.stale': '过时：{answer}',
  'trail.new-leader': '新领导者',
  'trail.write-lost': '写入 {item} 已丢失',
  'trail.stuck': '未决，仍持有锁',
  'trail.violated': '已违反：{invariant}',
};
