/**
 * Deterministic ln, exp and pow. They use only operations that IEEE 754 rounds correctly (+ − × ÷ and scaling by powers
 * of two), so every engine produces the same bits. `Math.log`, `exp` and `pow` differ between engines in their last
 * bits.
 */

const LN2_HIGH = 6.9314718036912381649e-1;
const LN2_LOW = 1.90821492927058770002e-10;
/** 1/23, 1/21, …, 1/3. */
const lnSeries = Array.from({ length: 11 }, (_, at) => 1 / (23 - 2 * at));
const view = new DataView(new ArrayBuffer(8));

/** Returns 2^n exactly, for an integer −1022 ≤ n ≤ 1023. */
function powerOfTwo(n: number): number {
  view.setUint32(0, (n + 1023) << 20);
  view.setUint32(4, 0);
  return view.getFloat64(0);
}

/** Natural logarithm, with an error below 2 ulp. Returns −Infinity for 0 and NaN for negative x. */
export function ln(x: number): number {
  if (!(x >= 0)) return NaN;
  if (x === 0) return -Infinity;
  if (x === Infinity) return Infinity;
  let exponent = 0;
  let mantissa = x;
  if (mantissa < 2.2250738585072014e-308) {
    mantissa *= 18014398509481984;
    exponent -= 54;
  }
  view.setFloat64(0, mantissa);
  const high = view.getUint32(0);
  exponent += (high >>> 20) - 1023;
  view.setUint32(0, (high & 0xfffff) | 0x3ff00000);
  mantissa = view.getFloat64(0);
  if (mantissa > 1.4142135623730951) {
    mantissa /= 2;
    exponent += 1;
  }
  const s = (mantissa - 1) / (mantissa + 1);
  const z = s * s;
  let sum = 0;
  for (let at = 0; at < lnSeries.length; at += 1) sum = (sum + lnSeries[at]!) * z;
  return exponent * LN2_HIGH + (2 * s + (2 * s * sum + exponent * LN2_LOW));
}

/** Returns e^x, with an error below 2 ulp. Underflows to 0 and overflows to Infinity. */
export function exp(x: number): number {
  if (Number.isNaN(x)) return NaN;
  if (x > 709.782712893384) return Infinity;
  if (x < -745.1332191019412) return 0;
  const n = Math.floor(x / 0.6931471805599453 + 0.5);
  const r = x - n * LN2_HIGH - n * LN2_LOW;
  let sum = 1;
  for (let k = 20; k >= 1; k -= 1) sum = 1 + (sum * r) / k;
  const half = Math.trunc(n / 2);
  return sum * powerOfTwo(half) * powerOfTwo(n - half);
}

/**
 * Returns base^exponent for base ≥ 0. Uses repeated squaring for integer exponents up to 2^20, otherwise exp(exponent ·
 * ln base).
 */
export function pow(base: number, exponent: number): number {
  if (exponent === 0) return 1;
  if (base === 0) return exponent > 0 ? 0 : Infinity;
  if (Number.isInteger(exponent) && Math.abs(exponent) <= 1048576) {
    let result = 1;
    let square = base;
    for (let rest = Math.abs(exponent); rest > 0; rest = Math.floor(rest / 2)) {
      if (rest % 2 === 1) result *= square;
      square *= square;
    }
    return exponent > 0 ? result : 1 / result;
  }
  return exp(exponent * ln(base));
}
