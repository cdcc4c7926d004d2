import { Button } from '../../components/controls/button.js';
import { ProgressBar } from '../../components/feedback/progress-bar.js';
import { visibleText } from '../../format/untrusted-text.js';
import type { LongSearch } from './job-search.js';
import { jobsText } from './jobs-text.js';
import styles from './search-progress.module.css';
import type { Scan } from './use-scan.js';

const text = jobsText.search;

export function SearchProgress({ search }: { readonly search: LongSearch }) {
  const { status, response, sort } = search;
  const { scanned = 0, candidates } = response.scan ?? {};
  const total = status === 'done' ? undefined : candidates;
  return (
    <ScanProgress scan={search} scanned={scanned} total={total}>
      {sort ? text.sorted(sort, scanned, status === 'done', total) : text.count(response.rows.length, scanned, total)}
    </ScanProgress>
  );
}

interface ScanProgressProps {
  readonly scan: Scan;
  readonly scanned: number;
  readonly total: number | undefined;
  readonly children: string;
}

/** Says how many jobs a scan has covered, and stops, continues or repeats it. */
export function ScanProgress({ scan, scanned, total, children }: ScanProgressProps) {
  const { status, error } = scan;
  // The same button serves every status, so that it keeps focus.
  const onClick = { running: scan.stop, stopped: scan.resume, done: scan.restart }[status];
  return (
    <section className={styles.search} aria-label={text.label}>
      <div className={styles.progress}>
        <span role="status" className={styles.status}>
          {error === null ? text.status[status] : text.failed(visibleText(error.message))}
        </span>{' '}
        {children}
        {total !== undefined && <ProgressBar value={scanned} max={total} label={text.label} />}
      </div>
      <Button size="small" onClick={onClick}>
        {text.button[status]}
      </Button>
    </section>
  );
}
