/** Number formatting. Most English numbers avoid `Intl`, whose first use loads locale data and blocks the page for about 30 ms. */

export const isPlainEnglish = (language: string): boolean => /^en(?:-US|-GB)?$/i.test(language);

export interface Digits {
  /** The maximum number of decimals. */
  readonly most: number;
  /** The minimum. Defaults to 0. */
  readonly least?: number;
  /** Whether to write a fraction as a percentage. */
  readonly isPercent?: boolean;
  /** Whether to abbreviate thousands and millions, as in 1.2K. */
  readonly isCompact?: boolean;
}

/** Null for the rare numbers that are left to `Intl`: huge and tiny ones, and those within rounding error of a tie. */
function inEnglish(value: number, { most, least = 0, isPercent }: Digits): string | null {
  // Most numbers are small counts.
  if (Object.is(value, value >>> 0) && value < 1000 && !least && !isPercent) return String(value);
  const size = Math.abs(value);
  const written = String(size);
  // `Intl` rounds the decimal digits, so 1.005 is a tie, although its binary value is a little smaller.
  const scaled = Number(`${written}e${most + (isPercent ? 2 : 0)}`);
  const isSure = scaled < 1e12 && (scaled % 1 !== 0.5 || written.length < 16);
  if (!isSure && size !== Infinity) return null;
  const [whole = '', decimals = ''] = (Math.round(scaled) / 10 ** most).toFixed(most).split('.');
  const kept = decimals.replace(/0+$/, '').padEnd(least, '0');
  const digits = isSure ? whole.replace(/\B(?=(\d{3})+$)/g, ',') + (kept && `.${kept}`) : '∞';
  return (value < 0 || Object.is(value, -0) ? '-' : '') + digits + (isPercent ? '%' : '');
}

const formats = new Map<string, Intl.NumberFormat>();

function formatFor(language: string, { most, least = 0, isPercent, isCompact }: Digits): Intl.NumberFormat {
  const style = isPercent ? 'percent' : 'decimal';
  const notation = isCompact ? 'compact' : 'standard';
  const options = { style, notation, minimumFractionDigits: least, maximumFractionDigits: most } as const;
  try {
    return new Intl.NumberFormat(language, options);
  } catch {
    return new Intl.NumberFormat('en', options);
  }
}

/** Formats a number as `Intl.NumberFormat` does. An invalid language tag counts as English. */
export function formatDecimal(value: number, language: string, digits: Digits): string {
  const english = isPlainEnglish(language) && !digits.isCompact && inEnglish(value, digits);
  if (english) return english;
  const key = language + JSON.stringify(digits);
  if (!formats.has(key)) formats.set(key, formatFor(language, digits));
  return formats.get(key)!.format(value);
}
