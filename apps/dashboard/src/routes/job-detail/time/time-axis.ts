export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The length of one compressed wait, and the most for all of them, as shares of the time that is drawn to scale. */
const WAIT_SHARE = 0.15;
const WAITS_SHARE_MAX = 0.75;
const COMPRESSED_MS_MIN = 1000;

export function lengthOf({ fromMs, toMs }: Span): number {
  return Math.max(0, toMs - fromMs);
}

/** Maps times to shares of the width. A wait that is longer than all runs together is compressed. */
export function timeAxis(whole: Span, runs: readonly Span[]) {
  const waits: Span[] = [];
  let fromMs = whole.fromMs;
  for (const run of [...runs.toSorted((a, b) => a.fromMs - b.fromMs), { ...whole, fromMs: whole.toMs }]) {
    waits.push({ fromMs, toMs: run.fromMs });
    fromMs = Math.max(fromMs, run.toMs);
  }
  const without = (spans: readonly Span[]) => spans.reduce((rest, span) => rest - lengthOf(span), lengthOf(whole));
  const runMs = without(waits);
  const compressed = runMs === 0 ? [] : waits.filter((wait) => lengthOf(wait) > Math.max(runMs, COMPRESSED_MS_MIN));
  const drawnMs = without(compressed) * Math.min(WAIT_SHARE, WAITS_SHARE_MAX / compressed.length);
  const offsetOf = (atMs: number) =>
    compressed.reduce((offset, wait) => {
      const passedMs = lengthOf({ ...wait, toMs: Math.min(atMs, wait.toMs) });
      return offset - passedMs * Math.max(0, 1 - drawnMs / lengthOf(wait));
    }, atMs - whole.fromMs);
  const width = offsetOf(whole.toMs) || 1;
  return { compressed, shareOf: (atMs: number) => offsetOf(atMs) / width };
}
