/** @param {number[]} values */
export const sum = (values) => values.reduce((a, b) => a + b, 0);

/** @param {number} value */
export const round = (value, digits = 0) => Number(value.toFixed(digits));

/**
 * Returns one of the values, rounded to a tenth, or NaN if there are none.
 * @param {number[]} values
 * @param {number} fraction
 */
export function quantile(values, fraction) {
  const sorted = Float64Array.from(values).sort();
  return round(sorted[Math.min(values.length - 1, Math.floor(values.length * fraction))] ?? NaN, 1);
}

/** @param {number[]} values at least one */
export function median(values) {
  const sorted = Float64Array.from(values).sort();
  return (sorted[(values.length - 1) >> 1] + sorted[values.length >> 1]) / 2;
}
