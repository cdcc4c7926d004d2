import type { LeaseRow } from '@holdfast/contract';
import { type ReactNode, useRef, useState } from 'react';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { NewRowsNotice } from '../../components/feedback/new-rows-notice.js';
import { MiddleEllipsis } from '../../components/text/middle-ellipsis.js';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useFreshness } from '../../live/freshness.js';
import { type StableRows, useStableRows } from '../../live/stable-rows.js';
import { jobsText } from '../jobs/jobs-text.js';
import { LiveTableContainer } from '../live-table-container.js';
import { JobCell } from './job-cell.js';
import { LeaseCountdown } from './lease-countdown.js';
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
  const container = useRef<HTMLDivElement>(null);
  const [hovered, setHovered] = useState(false);
  const ordered = leases.toSorted((a, b) => a.remainingMs - b.remainingMs);
  const stable = useStableRows('leases', ordered, hovered);
  if (stable.rows.length === 0) return <div className={table.frame}>{empty}</div>;
  return (
    <LiveTableContainer
      ref={container}
      onHover={setHovered}
      note={stable.newer > 0 && <NewRowsNotice label={jobsText.newer(stable.newer)} onShow={stable.resetOrder} />}
    >
      <LeaseRows stable={stable} nowMs={nowMs} />
    </LiveTableContainer>
  );
}

function LeaseRows({ stable, nowMs }: { readonly stable: StableRows<LeaseRow>; readonly nowMs: number }) {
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
          <th scope="col" className={classNames(styles.small, styles.optional, table.number)}>
            {columns.elapsed}
          </th>
          <th scope="col" className={classNames(styles.extended, styles.optional, table.number)}>
            {columns.extensions}
          </th>
        </tr>
      </thead>
      <tbody>
        {stable.rows.map((lease) => (
          <LeaseTableRow
            key={lease.id}
            removed={stable.removed.has(lease.id)}
            lease={lease}
            endsAtMs={nowMs + lease.remainingMs}
          />
        ))}
      </tbody>
    </table>
  );
}

interface LeaseTableRowProps {
  readonly lease: LeaseRow;
  readonly endsAtMs: number;
  /** The lease has ended, but its row is still shown. */
  readonly removed: boolean;
}

function LeaseTableRow({ lease, endsAtMs, removed }: LeaseTableRowProps) {
  return (
    <tr data-row={lease.id}>
      <td className={styles.ends}>
        {removed ? (
          <span className={table.muted}>{jobsText.removed}</span>
        ) : (
          <LeaseCountdown endsAtMs={endsAtMs} lengthMs={lease.leaseMs} overdue={leasesText.overdue} />
        )}
      </td>
      <td>
        <JobCell id={lease.id} name={lease.name} worker={lease.worker} />
      </td>
      <td className={classNames(styles.queue, table.muted)}>
        <TwoLineText text={lease.queue} />
      </td>
      <td className={classNames(styles.worker, table.mono)} title={visibleText(lease.worker)}>
        <MiddleEllipsis text={lease.worker} />
      </td>
      <td className={table.number}>{jobsText.attempts(lease.attempt, lease.maxAttempts)}</td>
      <td className={classNames(styles.optional, table.number)}>
        <Age atMs={lease.leasedAtMs} />
      </td>
      <td className={classNames(styles.optional, table.number)}>{leasesText.extended(lease.extensions)}</td>
    </tr>
  );
}
