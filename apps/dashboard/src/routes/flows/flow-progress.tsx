import type { FlowCounts } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import styles from './flow-progress.module.css';

const OUTCOMES = ['completed', 'dead', 'cancelled'] as const;

function endedCount({ completed, dead, cancelled }: FlowCounts): number {
  return completed + dead + cancelled;
}

/** For example, `7 of 10 jobs completed, 1 dead`. */
export function progressInWords(counts: FlowCounts): string {
  const failures = (['dead', 'cancelled'] as const)
    .filter((outcome) => counts[outcome] > 0)
    .map((outcome) => `${formatCount(counts[outcome])} ${outcome}`);
  return [`${formatCount(counts.completed)} of ${formatNoun(counts.total, 'job')} completed`, ...failures].join(', ');
}

/** A progress bar with one segment for each outcome. */
export function FlowProgress({ counts }: { readonly counts: FlowCounts }) {
  return (
    <span
      role="progressbar"
      aria-label="Progress"
      aria-valuemin={0}
      aria-valuemax={counts.total}
      aria-valuenow={endedCount(counts)}
      aria-valuetext={progressInWords(counts)}
      className={styles.track}
    >
      {OUTCOMES.filter((outcome) => counts[outcome] > 0).map((outcome) => (
        <span
          key={outcome}
          className={styles[outcome]}
          style={{ width: `${(100 * counts[outcome]) / counts.total}%` }}
        />
      ))}
    </span>
  );
}
