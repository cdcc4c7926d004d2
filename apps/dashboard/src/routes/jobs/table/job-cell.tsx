import type { JobRow, JobsResponse } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { displayState, StateBadge } from '../../../components/data/state-badge.js';
import table from '../../../components/data/table.module.css';
import { MiddleEllipsis } from '../../../components/text/middle-ellipsis.js';
import { Age } from '../../../components/text/relative-time.js';
import { TwoLineText } from '../../../components/text/two-line-text.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatBytes, formatCount } from '../../../format/number.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { groupJobsHref } from '../filter-hrefs.js';
import { jobsText } from '../jobs-text.js';
import type { JobColumn, OptionalColumn } from './job-columns.js';
import styles from './job-table.module.css';
import { JobTime } from './job-time.js';

/** Right-aligned columns. */
const NUMBERS: readonly JobColumn[] = ['attempt', 'priority', 'enqueued', 'when', 'size'];

export function columnClass(column: JobColumn): string {
  return classNames(styles[column], NUMBERS.includes(column) && table.number);
}

interface JobCellProps {
  readonly column: OptionalColumn;
  readonly row: JobsResponse['rows'][number];
  /** The job has left the list, but its row is still shown. */
  readonly removed: boolean;
}

export function JobCell({ column, row, removed }: JobCellProps) {
  const quiet = column === 'queue' || column === 'worker' || column === 'preview';
  return (
    <td className={classNames(columnClass(column), quiet && table.muted)}>
      {column === 'when' && removed ? <span className={table.muted}>{jobsText.removed}</span> : contentOf(column, row)}
    </td>
  );
}

function contentOf(column: OptionalColumn, row: JobsResponse['rows'][number]): ReactNode {
  switch (column) {
    case 'state':
      return <StateBadge state={displayState(row)} />;
    case 'queue':
      return <TwoLineText text={row.queue} />;
    case 'group':
      return row.group === undefined ? null : <GroupLink queue={row.queue} group={row.group} />;
    case 'attempt':
      return jobsText.attempts(row.attempts, row.maxAttempts);
    case 'priority':
      return formatCount(row.priority);
    case 'enqueued':
      return (
        <>
          <Age atMs={row.enqueuedAtMs} /> {jobsText.when.ago}
        </>
      );
    case 'when':
      return <JobTime row={row} />;
    case 'size':
      return formatBytes(row.payloadBytes);
    case 'worker':
      return row.lease === undefined ? '–' : <MiddleEllipsis text={row.lease.worker} />;
    case 'preview':
      return <PayloadPreview text={row.payloadPreview} bytes={row.payloadBytes} />;
    default:
      return (
        <>
          {row.step && (
            <span className={table.muted} title={visibleText(jobsText.atStep(row.step, row.state))}>
              <VisibleText text={jobsText.atStep(row.step, row.state)} />{' '}
            </span>
          )}
          {row.lastError && <ErrorLine error={row.lastError} />}
        </>
      );
  }
}

function GroupLink({ queue, group }: { readonly queue: string; readonly group: string }) {
  return (
    <Link href={groupJobsHref(queue, group)} className={styles.groupLink}>
      <TwoLineText text={group} />
    </Link>
  );
}

function PayloadPreview({ text, bytes }: { readonly text: string | undefined; readonly bytes: number }) {
  if (text === undefined) return formatBytes(bytes);
  return (
    <span className={styles.code} title={visibleText(text)}>
      <VisibleText text={text} />
    </span>
  );
}

function ErrorLine({ error }: { readonly error: NonNullable<JobRow['lastError']> }) {
  return (
    <span title={visibleText(`${error.class}: ${error.message}`)}>
      <span className={styles.class}>
        <VisibleText text={error.class} />
      </span>{' '}
      <VisibleText text={error.message} />
    </span>
  );
}
