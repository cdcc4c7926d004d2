export function median(values: readonly number[]): number {
  if (values.length === 0) throw new RangeError('Cannot compute the median of an empty list.');
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

/** Returns the nearest-rank percentile. `part` is a fraction, such as 0.99. */
export function percentile(values: readonly number[], part: number): number {
  if (values.length === 0) throw new RangeError('Cannot compute a percentile of an empty list.');
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.ceil(part * sorted.length) - 1)]!;
}

/** The median and range of a figure over all rounds. */
export interface Spread {
  readonly median: number;
  readonly min: number;
  readonly max: number;
}

export function spreadOf(values: readonly number[]): Spread {
  return { median: median(values), min: Math.min(...values), max: Math.max(...values) };
}

/** A 95 % confidence interval. */
export interface Interval {
  readonly low: number;
  readonly high: number;
}

const RESAMPLES = 1000;
const SEED = 0x9e3779b9;

type Figure = (values: readonly number[]) => number;

/**
 * Estimates a confidence interval by bootstrapping, which assumes only that the values are independent. The seed is
 * fixed, so the same values always give the same interval.
 */
export function bootstrapInterval(values: readonly number[], figure: Figure = median): Interval {
  const draw = drawing();
  return middleOf(() => figure(draw(values)));
}

/** Estimates the confidence interval of `figure(over) / figure(under)`. */
export function bootstrapRatio(over: readonly number[], under: readonly number[], figure: Figure): Interval {
  const draw = drawing();
  return middleOf(() => figure(draw(over)) / figure(draw(under)));
}

function middleOf(figure: () => number): Interval {
  const figures = Array.from({ length: RESAMPLES }, figure);
  return { low: percentile(figures, 0.025), high: percentile(figures, 0.975) };
}

/** Returns a function that resamples with replacement. */
function drawing(): (values: readonly number[]) => number[] {
  let state = SEED;
  const next = () => {
    // xorshift32
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return state >>> 0;
  };
  return (values) => values.map(() => values[next() % values.length]!);
}
