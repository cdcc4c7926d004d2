import { Button } from '../../components/controls/button.js';
import { ProgressBar } from '../../components/feedback/progress-bar.js';
import { visibleText } from '../../format/untrusted-text.js';
import type { LongSearch } from './job-search.js';
import { jobsText } from './jobs-text.js';
import styles from './search-progress.module.css';

const text = jobsText.search;

/** Says how many jobs a search has covered, and stops, continues or repeats it. */
export function SearchProgress({ search }: { readonly search: LongSearch }) {
  const { status, response, error, isSorted } = search;
  const { scanned = 0, candidates } = response.scan ?? {};
  const isDone = status === 'done';
  const total = isDone ? undefined : candidates;
  // The same button serves every status, so that it keeps focus.
  const onClick = { running: search.stop, stopped: search.resume, done: search.restart }[status];
  return (
    <section className={styles.search} aria-label={text.label}>
      <div className={styles.progress}>
        <span role="status" className={styles.status}>
          {error === null ? text.status[status] : text.failed(visibleText(error.message))}
        </span>{' '}
        {isSorted ? text.slowest(scanned, isDone, total) : text.count(response.rows.length, scanned, total)}
        {total !== undefined && <ProgressBar value={scanned} max={total} label={text.label} />}
      </div>
      <Button size="small" onClick={onClick}>
        {text.button[status]}
      </Button>
    </section>
  );
}
