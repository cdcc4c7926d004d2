import { spreadOf } from './statistics.js';

export function formatCount(value: number): string {
  return Math.round(value).toLocaleString('en-US');
}

/** Formats a ratio with two significant digits, or as a whole number from 100. */
export function formatRatio(value: number): string {
  return value >= 99.5 ? formatCount(value) : value.toPrecision(2);
}

/** Formats the median in bold, followed by the range. */
export function formatSpread(values: readonly number[], decimals = 2): string {
  const { median, min, max } = spreadOf(values);
  return `**${median.toFixed(decimals)}** (${min.toFixed(decimals)} – ${max.toFixed(decimals)})`;
}

/** Formats the median, followed by the range. */
export function formatRange(values: readonly number[], format: (value: number) => string, unit = ''): string {
  if (values.length === 0) return '–';
  const { median, min, max } = spreadOf(values);
  return `${format(median)}${unit} (${format(min)} – ${format(max)})`;
}
