import type { Clock } from '@holdfast/contract';
import { LOG_FEATURE } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import type { EngineOptions } from '../engine-options.js';
import { enableFeatures, type FeatureParts } from './log-features.js';

type UpgradeOptions = Pick<EngineOptions, 'keepsFormat' | 'hasPreviousProcesses'>;

interface UpgradeParts extends FeatureParts {
  readonly log: SegmentedLog;
  readonly clock: Clock;
}

const CHECK_INTERVAL_MS = 1000;

/** The bits of `LOG_FEATURE` to set before any record needs them, because a death cannot wait for a new segment. */
export function featuresInAdvance({ keepsFormat, hasPreviousProcesses }: UpgradeOptions, isNewLog: boolean): number {
  return (keepsFormat && !isNewLog) || hasPreviousProcesses?.() ? 0 : LOG_FEATURE.errorDetails;
}

/** Sets the bits that the open could not set, once the last process of the previous release has ended. */
export class FormatUpgrade {
  readonly #parts: UpgradeParts;
  readonly #options: UpgradeOptions;
  #checkAtMs: number;

  constructor(parts: UpgradeParts, options: UpgradeOptions) {
    this.#parts = parts;
    this.#options = options;
    const isSettled = options.keepsFormat || parts.log.hasFeature(LOG_FEATURE.errorDetails);
    this.#checkAtMs = isSettled ? Number.POSITIVE_INFINITY : parts.clock.monotonicMs() + CHECK_INTERVAL_MS;
  }

  /** Monotonic time of the next check. While a sync is running, its end calls `step` instead. */
  nextMs(): number {
    return this.#parts.log.syncing ? Number.POSITIVE_INFINITY : this.#checkAtMs;
  }

  step(): void {
    const { log, clock } = this.#parts;
    if (this.#checkAtMs === Number.POSITIVE_INFINITY || clock.monotonicMs() < this.nextMs()) return;
    const features = log.space.isFull ? 0 : featuresInAdvance(this.#options, false);
    this.#checkAtMs = features === 0 ? clock.monotonicMs() + CHECK_INTERVAL_MS : Number.POSITIVE_INFINITY;
    enableFeatures(this.#parts, features);
  }
}
