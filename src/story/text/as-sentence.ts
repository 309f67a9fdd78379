/** A refusal or a hint has no full stop, which it needs beside another message. */
export const asSentence = (message: string): string =>
  /[.!?…。！？]$/.test(message) ? message : message + (/\p{sc=Han}/u.test(message) ? '。' : '.');
