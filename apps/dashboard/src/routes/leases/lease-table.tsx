import type { LeaseRow } from '@holdfast/contract';
import { type ReactNode, useRef, useState } from 'react';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { NewerNote } from '../../components/feedback/new-rows-notice.js';
import { EndText } from '../../components/text/middle-ellipsis.js';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useFreshness } from '../../live/freshness.js';
import { type SteadyRows, useSteadyRows } from '../../live/stable-rows.js';
import { jobsText } from '../jobs/jobs-text.js';
import { RowFrame } from '../live-table-container.js';
import { JobCell } from './job-cell.js';
import { LeaseEnd } from './lease-countdown.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

const columns = leasesText.columns;

interface LeaseTableProps {
  readonly leases: readonly LeaseRow[];
  /** Server time of the response, which `remainingMs` is relative to. */
  readonly nowMs: number;
  readonly empty: ReactNode;
}

/** Active leases, soonest deadline first. Every renewal changes the order, so it freezes during hover. */
export function LeaseTable({ leases, nowMs, empty }: LeaseTableProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [pointed, setPointed] = useState(false);
  const ordered = leases.toSorted((a, b) => a.remainingMs - b.remainingMs);
  const steady = useSteadyRows('leases', ordered, pointed);
  if (steady.rows.length === 0) return <div className={table.frame}>{empty}</div>;
  return (
    <RowFrame
      ref={frame}
      onPointed={setPointed}
      note={steady.newer > 0 && <NewerNote label={jobsText.newer(steady.newer)} onShow={steady.release} />}
    >
      <LeaseLines steady={steady} nowMs={nowMs} />
    </RowFrame>
  );
}

function LeaseLines({ steady, nowMs }: { readonly steady: SteadyRows<LeaseRow>; readonly nowMs: number }) {
  const dimmed = useFreshness().kind === 'stale';
  return (
    <table className={classNames(table.table, styles.leases, dimmed && styles.dimmed)} aria-label={leasesText.title}>
      <thead>
        <tr>
          <th scope="col" className={styles.ends}>
            {columns.ends}
          </th>
          <th scope="col">{columns.job}</th>
          <th scope="col" className={styles.queue}>
            {columns.queue}
          </th>
          <th scope="col" className={styles.worker}>
            {columns.worker}
          </th>
          <th scope="col" className={classNames(styles.small, table.number)}>
            {columns.attempt}
          </th>
          <th scope="col" className={classNames(styles.small, styles.held, table.number)}>
            {columns.held}
          </th>
          <th scope="col" className={classNames(styles.extended, styles.held, table.number)}>
            {columns.extensions}
          </th>
        </tr>
      </thead>
      <tbody>
        {steady.rows.map((lease) => (
          <LeaseLine
            key={lease.id}
            gone={steady.gone.has(lease.id)}
            lease={lease}
            endsAtMs={nowMs + lease.remainingMs}
          />
        ))}
      </tbody>
    </table>
  );
}

interface LeaseLineProps {
  readonly lease: LeaseRow;
  readonly endsAtMs: number;
  /** The lease has ended, but its row is still shown. */
  readonly gone: boolean;
}

function LeaseLine({ lease, endsAtMs, gone }: LeaseLineProps) {
  return (
    <tr data-row={lease.id}>
      <td className={styles.ends}>
        {gone ? (
          <span className={table.muted}>{jobsText.gone}</span>
        ) : (
          <LeaseEnd endsAtMs={endsAtMs} lengthMs={lease.leaseMs} overdue={leasesText.overdue} />
        )}
      </td>
      <td>
        <JobCell id={lease.id} name={lease.name} />
      </td>
      <td className={classNames(styles.queue, table.muted)}>
        <TwoLineText text={lease.queue} />
      </td>
      <td className={classNames(styles.worker, table.mono)} title={visibleText(lease.worker)}>
        <EndText text={lease.worker} />
      </td>
      <td className={table.number}>{jobsText.attempts(lease.attempt, lease.maxAttempts)}</td>
      <td className={classNames(styles.held, table.number)}>
        <Age atMs={lease.leasedAtMs} />
      </td>
      <td className={classNames(styles.held, table.number)}>{leasesText.extended(lease.extensions)}</td>
    </tr>
  );
}
