/** Reads the date of a post as people type it, to tell whether its time has come. */

const yearFirst = /^(\d{4})[-/.年] ?(\d\d?)(?:[-/.月] ?(\d\d?))?|^(\d{4})(\d\d)(\d\d)(?!\d)/;
const yearLast = /^(\d\d?)[-/.] ?(\d\d?)[-/.] ?(\d{4}|\d\d)(?!\d)/;
/** The last group is all that follows the time, where its zone is. */
const timeOfDay = /(?<![\d+-])(\d\d?):(\d\d)(?::(\d\d)(?:[.,]\d+)?)? ?(?:([ap])\.?m\b\.?)?(.*)/i;
/** Besides a day, there is a fourth number, as in `2030-03-10 3pm`, or a zone without a time. */
const moreThanDay = /(?:\d+\D+){3}\d|\d{8}\D+\d|\d ?[A-Z]{1,5}$|[a-z]\/[a-z]/;

const hourMs = 3_600_000;
/** The clocks of the world are between these offsets from UTC. */
const mostAheadMs = 14 * hourMs;
const mostBehindMs = -12 * hourMs;

type Day = readonly [year: number, month: number, day: number];

/** From 1 to 12, or 0 if no word is the name of a month, or its first three or more letters. */
function monthNamedIn(date: string, language: string): number {
  const words = date.toLowerCase().match(/\p{L}{3,}/gu) ?? [];
  const names = [language || 'en', 'en'].flatMap((locale) =>
    Array.from({ length: 12 }, (_, at) => new Date(2000, at).toLocaleString(locale, { month: 'long' }).toLowerCase()),
  );
  // A weekday comes first, and may begin like a month.
  const found = words.map((word) => names.findIndex((name) => name.startsWith(word))).filter((at) => at >= 0);
  return ((found.at(-1) ?? -1) % 12) + 1;
}

/** The days that a date without its time can mean. A missing day or month is the first. */
function daysOf(date: string, language: string): Day[] {
  const parts = (pattern: RegExp) => pattern.exec(date)?.slice(1).filter(Boolean).map(Number) ?? [];
  const [year, month, day = 1] = parts(yearFirst);
  if (year && month) return [[year, month, day]];
  const [first, second, last] = parts(yearLast);
  if (first && second && last) {
    const full = last < 100 ? 2000 + last : last;
    const readings: Day[] = [[full, second, first]];
    // With dots, the day always comes first.
    if (!date.includes('.')) readings.push([full, first, second]);
    return readings;
  }
  const [named] = parts(/(?<!\d)(\d{4})(?!\d)/);
  const inMonth = monthNamedIn(date, language);
  if (!named) return [];
  if (inMonth) return [[named, inMonth, parts(/(?<!\d)(\d\d?)(?!\d)/)[0] || 1]];
  // Words such as "Summer", or the name of a month in another language, can mean any part of the year.
  return date.trim() === String(named)
    ? [[named, 1, 1]]
    : [
        [named, 1, 1],
        [named, 12, 31],
      ];
}

const exists = ([year, month, day]: Day): boolean =>
  month <= 12 && new Date(Date.UTC(year, month - 1, day)).getUTCDate() === day;

/** Reads an offset such as `-5`, `+0530` or `GMT-08:00`. */
function offsetIn(text: string): number | undefined {
  const [, sign, hours, minutes = 0] = /([+−-])(\d\d?):?(\d\d)?(?!\d)/.exec(text) ?? [];
  if (sign) return (sign === '+' ? 1 : -1) * (Number(hours) + Number(minutes) / 60) * hourMs;
  return /^(?:Z|UTC?|GMT)$/i.test(text) ? 0 : undefined;
}

/** Undefined if there is no such zone. Without a name, it is the zone of this computer. */
function offsetAt(ms: number, timeZone: string | undefined): number | undefined {
  try {
    const parts = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }).formatToParts(ms);
    return offsetIn(parts.find(({ type }) => type === 'timeZoneName')!.value);
  } catch {
    return undefined;
  }
}

/**
 * The offsets from UTC that a time can have. An abbreviation can mean any, because they are ambiguous, as `CST` is,
 * and generators read them differently.
 *
 * @param clockMs - The time as if it were in UTC.
 */
function offsetsOf(clockMs: number, written: string, usualZone: string | undefined): number[] {
  const name = /[a-z]+\/[\w/+-]+/i.exec(written)?.[0];
  const offset =
    written && !name
      ? offsetIn(written)
      : // The first offset is only a guess, because the clocks may change on that day.
        offsetAt(clockMs - (offsetAt(clockMs, name ?? usualZone) ?? 0), name ?? usualZone);
  return offset === undefined ? [mostAheadMs, mostBehindMs] : [offset];
}

/**
 * The times that a date can mean, in ms since 1970. There are two for `01/02/2030`, and none for a day that does not
 * exist or for text without a year. If a part cannot be read, they are the earliest and the latest that are possible.
 *
 * @param usualZone - For a date without a zone, such as `Europe/Oslo`. By default, it is that of this computer.
 */
export function timesOf(date: string, language: string, usualZone?: string): number[] {
  if (/^(?:\d{10}|\d{13})$/.test(date)) return [Number(date.padEnd(13, '0'))];
  const [time = '', hours = 0, minutes = 0, seconds = 0, half, rest = ''] = timeOfDay.exec(date) ?? [];
  const hour = half ? (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hours);
  // The year or the whole day may follow the time.
  const [zone = '', after = ''] = rest.split(/((?:^|\s)\d.*)/);
  const written = `${date.replace(time, '')}${after}`.trim();
  return daysOf(written, language)
    .filter(exists)
    .flatMap(([year, month, day]) => {
      const clockMs = Date.UTC(year, month - 1, day, hour, Number(minutes), Number(seconds));
      if (!time && moreThanDay.test(written)) return [clockMs - mostAheadMs, clockMs + 24 * hourMs - mostBehindMs];
      return offsetsOf(clockMs, zone.trim(), usualZone).map((offset) => clockMs - offset);
    });
}
