/** Decides whether a problem that has been reported has grown enough to be reported again. No I/O. */
import { OUTCOMES_MIN } from '../warnings/failure-level.js';
import type { Deaths, FailureLevel } from '../warnings/finding.js';
import { GROWTH_FACTOR } from '../warnings/thresholds.js';

/** Smaller counts are rounded up to this, so a failure must reach 100 jobs to count as grown tenfold. */
const FEW_JOBS = 10;
const SHARE_RISE_MIN = 0.25;
/** A share is compared thousands of times a day, so chance must explain a rise only very rarely. */
const STANDARD_ERRORS_MIN = 3.5;
/** A shorter improvement is part of the same outage. */
const IMPROVED_MS = 600_000;

/** The extent of the failure that a critical alert stands for. This is stored. */
export interface Baseline {
  readonly failed: number;
  /** Absent until there have been enough outcomes to compare shares. */
  level?: FailureLevel;
  improvedSinceMs?: number;
}

/** Earlier releases did not store the number that they sent. */
export function haveDeathsGrown(deaths: Deaths, sent: Deaths = { total: 1, recent: 1 }): boolean {
  return deaths.total >= GROWTH_FACTOR * sent.total || deaths.recent >= GROWTH_FACTOR * sent.recent;
}

/** An operator who has silenced an error expects a few more deaths, so these must reach 100. */
export function haveHeldDeathsGrown(deaths: Deaths, held: Deaths = deaths): boolean {
  return haveDeathsGrown(deaths, { total: Math.max(FEW_JOBS, held.total), recent: Math.max(FEW_JOBS, held.recent) });
}

/** Lowers the numbers that were sent as the deaths subside, so that a large incident does not hide the next one. */
export function subsided(sent: Deaths, { total = 0, recent = 0 }: Partial<Deaths> = {}): Deaths {
  return {
    total: Math.min(sent.total, Math.max(FEW_JOBS, total)),
    recent: Math.min(sent.recent, Math.max(FEW_JOBS, recent)),
  };
}

export function isWorse(level: FailureLevel, baseline: Baseline): boolean {
  if (level.failed >= GROWTH_FACTOR * Math.max(FEW_JOBS, baseline.failed)) return true;
  return baseline.level !== undefined && hasHigherShare(level, baseline.level);
}

/** Keeps the first level that was measured, until the failure has been clearly lower for ten minutes. */
export function updateBaseline(baseline: Baseline, level: FailureLevel, nowMs: number): void {
  if (level.total < OUTCOMES_MIN) return;
  baseline.level ??= level;
  if (hasHigherShare(baseline.level, level)) {
    baseline.improvedSinceMs ??= nowMs;
    if (nowMs - baseline.improvedSinceMs < IMPROVED_MS) return;
    baseline.level = level;
  }
  delete baseline.improvedSinceMs;
}

function hasHigherShare(one: FailureLevel, other: FailureLevel): boolean {
  const shareOf = ({ failed, total }: FailureLevel): number => failed / total;
  const varianceOf = (level: FailureLevel): number => (shareOf(level) * (1 - shareOf(level))) / level.total;
  const byChance = STANDARD_ERRORS_MIN * Math.sqrt(varianceOf(one) + varianceOf(other));
  return shareOf(one) - shareOf(other) >= Math.max(SHARE_RISE_MIN, byChance);
}
