import type { StaleCounts } from '@holdfast/contract';
import { Banner } from '../../components/feedback/banner.js';
import { staleText, staleTotal } from '../actions/stale-text.js';
import styles from './plan-view.module.css';

interface StaleJobsBannerProps {
  readonly title: string;
  readonly counts: StaleCounts;
  readonly isIncluded: boolean;
  readonly onInclude: (isIncluded: boolean) => void;
}

/** Says why a retry skips some jobs, and offers to retry them too. */
export function StaleJobsBanner({ title, counts, isIncluded, onInclude }: StaleJobsBannerProps) {
  return (
    <Banner tone="caution" title={title}>
      {staleText.reasons(counts).map((line) => (
        <span key={line} className={styles.reason}>
          {line}
        </span>
      ))}
      <label className={styles.choice}>
        <input type="checkbox" checked={isIncluded} onChange={(event) => onInclude(event.target.checked)} />
        {staleText.include(staleTotal(counts))}
      </label>
    </Banner>
  );
}
