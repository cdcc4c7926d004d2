import type { WorkerSummary } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { MiddleEllipsis } from '../../components/text/middle-ellipsis.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { formatAge } from '../../format/time.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useServerNow } from '../../live/server-now.js';
import { workerJobsHref } from '../jobs/filter-hrefs.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

/** A worker with a free slot polls at least this often. */
const QUIET_MS = 30_000;
/** A worker that has not been seen for this long is not renewing its leases either. */
const UNRESPONSIVE_MS = 90_000;

const columns = leasesText.workerColumns;

/** Lists workers with their queues, their load and when they were last seen. */
export function WorkerTable({ workers }: { readonly workers: readonly WorkerSummary[] }) {
  return (
    <table className={classNames(table.table, styles.leases)} aria-label={leasesText.workers}>
      <thead>
        <tr>
          <th scope="col">{columns.worker}</th>
          <th scope="col" className={styles.queues}>
            {columns.queues}
          </th>
          <th scope="col" className={styles.busy}>
            {columns.busy}
          </th>
          <th scope="col" className={classNames(styles.seen, table.number)}>
            {columns.seen}
          </th>
        </tr>
      </thead>
      <tbody>
        {workers.map((worker) => (
          <tr key={worker.name}>
            <td className={table.mono} title={visibleText(worker.name)}>
              <Link href={workerJobsHref(worker.name)}>
                <MiddleEllipsis text={worker.name} />
              </Link>
            </td>
            <td className={classNames(styles.queues, table.muted)} title={visibleText(describeQueues(worker))}>
              <VisibleText text={describeQueues(worker)} />
            </td>
            <td className={styles.busy}>
              <Slots worker={worker} />
            </td>
            <td className={classNames(styles.seen, table.number)}>
              <LastSeen worker={worker} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function describeQueues({ queues, names }: WorkerSummary): string {
  return names === undefined ? queues.join(', ') : `${queues.join(', ')}: ${names.join(', ')}`;
}

/** A bar that shows how many of the worker's slots are busy. */
function Slots({ worker: { busy, free } }: { readonly worker: WorkerSummary }) {
  const share = busy + free === 0 ? 0 : busy / (busy + free);
  return (
    <span className={styles.slots}>
      <span className={styles.track} aria-hidden="true">
        <span className={styles.filled} style={{ width: `${(share * 100).toFixed(1)}%` }} />
      </span>
      {leasesText.slots(formatCount(busy), formatCount(busy + free))}
    </span>
  );
}

function LastSeen({ worker }: { readonly worker: WorkerSummary }) {
  const ageMs = useServerNow() - worker.lastSeenAtMs;
  if (worker.waiting) return <span className={styles.waiting}>{leasesText.waiting}</span>;
  const tone = ageMs > UNRESPONSIVE_MS ? styles.unresponsive : ageMs > QUIET_MS && styles.quiet;
  const word = ageMs > UNRESPONSIVE_MS ? leasesText.silent : ageMs > QUIET_MS ? leasesText.quiet : undefined;
  return (
    <span className={classNames(tone)}>
      {formatAge(ageMs)} {leasesText.ago}
      {word !== undefined && ` · ${word}`}
    </span>
  );
}
