import type { HistogramPoint } from '@holdfast/contract';
import { HISTOGRAM_BUCKETS, histogramBucket } from '@holdfast/contract/internal';

/** The resolutions, and how many steps of each are kept: 5 minutes, an hour and a day. */
const TIERS = [
  { stepMs: 1000, kept: 300 },
  { stepMs: 10_000, kept: 360 },
  { stepMs: 60_000, kept: 1440 },
] as const;

/** A finished interval. `pairs` holds bucket, count, bucket, count, … */
interface ClosedStep {
  readonly atMs: number;
  readonly count: number;
  readonly sum: number;
  readonly max: number;
  readonly pairs: Uint32Array;
}

class OpenStep {
  readonly counts = new Uint32Array(HISTOGRAM_BUCKETS);
  count = 0;
  sum = 0;
  max = 0;
  /** The highest bucket in use. */
  top = -1;

  add(bucket: number, count: number): void {
    this.counts[bucket]! += count;
    if (bucket > this.top) this.top = bucket;
  }

  close(atMs: number): ClosedStep {
    const pairs: number[] = [];
    for (let bucket = 0; bucket <= this.top; bucket++) {
      if (this.counts[bucket] !== 0) pairs.push(bucket, this.counts[bucket]!);
    }
    return { atMs, count: this.count, sum: this.sum, max: this.max, pairs: Uint32Array.from(pairs) };
  }

  reset(): void {
    this.counts.fill(0, 0, this.top + 1);
    this.count = 0;
    this.sum = 0;
    this.max = 0;
    this.top = -1;
  }
}

class Tier {
  readonly stepMs: number;
  readonly open = new OpenStep();
  step = Number.NaN;
  readonly #kept: number;
  #closed: ClosedStep[] = [];

  constructor({ stepMs, kept }: (typeof TIERS)[number]) {
    this.stepMs = stepMs;
    this.#kept = kept;
  }

  /** Advances to the step that contains `nowMs`. Returns the step that this closed, unless it was empty. */
  roll(nowMs: number): ClosedStep | undefined {
    const step = Math.floor(nowMs / this.stepMs);
    if (step === this.step) return undefined;
    const closed = this.open.count === 0 ? undefined : this.open.close(this.step * this.stepMs);
    this.open.reset();
    this.step = step;
    if (closed !== undefined) this.#keep(closed, nowMs);
    return closed;
  }

  points(nowMs: number, fromMs: number): HistogramPoint[] {
    const oldestMs = Math.max(fromMs, nowMs - this.#kept * this.stepMs);
    const open = this.open.count === 0 ? [] : [this.open.close(this.step * this.stepMs)];
    return [...this.#closed, ...open].filter(({ atMs }) => atMs >= oldestMs && atMs <= nowMs).map(toPoint);
  }

  /** If the clock was set back, steps that now lie in the future are dropped. */
  #keep(closed: ClosedStep, nowMs: number): void {
    this.#closed.push(closed);
    const isSetBack = closed.atMs > nowMs;
    if (isSetBack) this.#closed = this.#closed.filter(({ atMs }) => atMs <= nowMs);
    if (this.#closed.length > this.#kept) this.#closed.shift();
  }
}

/**
 * Mergeable histograms of one measure at 1 s, 10 s and 1 min resolution. A value is counted only in the current second.
 * That second is added to the longer steps lazily, on the first write or read after it ends.
 */
export class HistogramTiers {
  readonly #tiers = TIERS.map((tier) => new Tier(tier));
  #rollAtMs = Number.NEGATIVE_INFINITY;
  #openedAtMs = Number.POSITIVE_INFINITY;

  /** @param value Microseconds, records or bytes. Rounded down. */
  record(nowMs: number, value: number): void {
    if (nowMs >= this.#rollAtMs || nowMs < this.#openedAtMs) this.#roll(nowMs);
    const { open } = this.#tiers[0]!;
    const integer = value > 0 ? Math.floor(value) : 0;
    open.add(histogramBucket(integer), 1);
    open.count++;
    open.sum += integer;
    if (integer > open.max) open.max = integer;
  }

  /** Returns no points if `stepMs` is not one of the resolutions. */
  read(stepMs: number, nowMs: number, fromMs = Number.NEGATIVE_INFINITY): HistogramPoint[] {
    this.#roll(nowMs);
    const tier = this.#tiers.find((one) => one.stepMs === stepMs);
    if (tier === undefined) return [];
    // Temporarily add the current second to the longer step, so that the result includes it.
    const [seconds] = this.#tiers;
    if (tier === seconds) return tier.points(nowMs, fromMs);
    const open = seconds!.open.count === 0 ? undefined : seconds!.open.close(nowMs);
    if (open !== undefined) addTo(tier.open, open, 1);
    const points = tier.points(nowMs, fromMs);
    if (open !== undefined) addTo(tier.open, open, -1);
    return points;
  }

  #roll(nowMs: number): void {
    const [seconds, ...longer] = this.#tiers;
    const wasInMs = seconds!.step * seconds!.stepMs;
    const closed = seconds!.roll(nowMs);
    for (const tier of longer) {
      if (closed !== undefined) {
        tier.roll(wasInMs);
        addTo(tier.open, closed, 1);
      }
      tier.roll(nowMs);
    }
    this.#openedAtMs = Math.floor(nowMs / 1000) * 1000;
    this.#rollAtMs = this.#openedAtMs + 1000;
  }
}

function addTo(open: OpenStep, { count, sum, max, pairs }: ClosedStep, sign: 1 | -1): void {
  for (let index = 0; index < pairs.length; index += 2) open.add(pairs[index]!, sign * pairs[index + 1]!);
  open.count += sign * count;
  open.sum += sign * sum;
  // Subtracting leaves the maximum in place. The step gets that maximum anyway when the second ends.
  open.max = Math.max(open.max, max);
}

function toPoint({ atMs, count, sum, max, pairs }: ClosedStep): HistogramPoint {
  const buckets: [number, number][] = [];
  for (let index = 0; index < pairs.length; index += 2) buckets.push([pairs[index]!, pairs[index + 1]!]);
  return { atMs, count, sum, max, buckets };
}
