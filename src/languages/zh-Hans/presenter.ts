/** Simplified Chinese strings for presenter mode. */
import type { PresenterWords } from '../words.ts';

export const strings: PresenterWords = {
  'presenter.present': '演示',
  'presenter.leave': '结束（Esc）',
  'presenter.bar': '演示',
  'presenter.next': '下一条说明',
  'presenter.previous': '上一条说明',
  'presenter.at': '{at} / {count}',
  'presenter.begin': 'Page Down 或空格：下一条说明。Esc 结束。',

  'presenter.error.no-notes': '没有带说明、可供演示的图',
};
