/** Small enough that a linear search is faster than hashing the string. */
const KEPT = 32;

/** Memoizes a pure function of a string for its most recent distinct arguments. */
export function memoizeRecent<Result>(compute: (text: string) => Result): (text: string) => Result {
  const texts: string[] = [];
  const results: Result[] = [];
  let oldest = 0;
  return (text) => {
    const known = texts.indexOf(text);
    if (known >= 0) return results[known]!;
    const result = compute(text);
    texts[oldest] = text;
    results[oldest] = result;
    oldest = (oldest + 1) % KEPT;
    return result;
  };
}
