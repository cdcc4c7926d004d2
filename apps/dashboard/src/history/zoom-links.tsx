import { Link } from 'wouter';
import { withParams } from '../routes/search-params.js';
import styles from './history.module.css';
import { historyText } from './history-text.js';
import { formatInstant, isZoomed } from './time-range.js';
import { useTimeRange } from './use-time-range.js';

const text = historyText.failedJobs;

/**
 * Invites a zoom, and then links to the jobs that failed in that period. Jobs can be searched only by their last
 * change, so the list of those that have run again also includes jobs that failed just before or after it.
 */
export function ZoomLinks({ queue }: { readonly queue?: string | undefined }) {
  const { range } = useTimeRange();
  if (!isZoomed(range)) return <p>{historyText.zoomHint}</p>;
  const [from, to] = [formatInstant(range.fromMs), formatInstant(range.toMs)];
  const jobs = (q: string) => `/jobs${withParams('', { queue, q })}`;
  return (
    <p className={styles.links}>
      {text.label}
      <Link href={jobs(`state:dead changed:${from}..${to}`)}>{text.dead}</Link>
      <Link href={jobs(`state:retrying changed:${from}..${to}`)}>{text.retrying}</Link>
      <Link href={jobs(`attempts:>1 enqueued:..${to} changed:${from}..`)} title={text.retriedHint}>
        {text.retried}
      </Link>
    </p>
  );
}
