import type { JobFilter, JobRow, JobsResponse } from '@holdfast/contract';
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
import { MarkedText } from './payload-summary.js';

/** Right-aligned columns. */
const NUMBERS: readonly JobColumn[] = ['attempt', 'priority', 'enqueued', 'when', 'size'];

export function columnClass(column: JobColumn): string {
  return classNames(styles[column], NUMBERS.includes(column) && table.number);
}

interface JobCellProps {
  readonly column: Exclude<OptionalColumn, 'preview'>;
  readonly row: JobsResponse['rows'][number];
  readonly filter: JobFilter | undefined;
  /** The job has left the list, but its row is still shown. */
  readonly removed: boolean;
}

export function JobCell({ column, row, filter, removed }: JobCellProps) {
  const quiet = column === 'queue' || column === 'worker';
  return (
    <td className={classNames(columnClass(column), quiet && table.muted)}>
      {column === 'when' && removed ? (
        <span className={table.muted}>{jobsText.removed}</span>
      ) : (
        contentOf(column, row, filter)
      )}
    </td>
  );
}

function contentOf(
  column: OptionalColumn,
  row: JobsResponse['rows'][number],
  filter: JobFilter | undefined,
): ReactNode {
  switch (column) {
    case 'state':
      return <StateBadge state={displayState(row)} />;
    case 'queue':
      return <TwoLineText text={row.queue} />;
    case 'group':
      return row.group === undefined ? null : <GroupLink queue={row.queue} group={row.group} />;
    case 'attempt':
      return jobsText.attempts(row.attempts + Number(isPausedInStep(row)), row.maxAttempts);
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
    default:
      return (
        <span className={styles.errorLine}>
          {row.step && (
            <span className={table.muted} title={visibleText(jobsText.atStep(row.step, row))}>
              <VisibleText text={jobsText.atStep(row.step, row)} />{' '}
            </span>
          )}
          {row.lastError && <ErrorLine error={row.lastError} wanted={filter?.errorText ?? filter?.text} />}
        </span>
      );
  }
}

/** A store does not count an attempt while it waits in a step. */
function isPausedInStep({ state, step }: JobCellProps['row']): boolean {
  return step?.state === 'waiting' && (state === 'scheduled' || state === 'ready');
}

function GroupLink({ queue, group }: { readonly queue: string; readonly group: string }) {
  return (
    <Link href={groupJobsHref(queue, group)} className={styles.groupLink}>
      <TwoLineText text={group} />
    </Link>
  );
}

function ErrorLine({
  error,
  wanted,
}: {
  readonly error: NonNullable<JobRow['lastError']>;
  readonly wanted: string | undefined;
}) {
  return (
    <span title={visibleText(`${error.class}: ${error.message}`)}>
      <span className={styles.class}>
        <VisibleText text={error.class} />
      </span>{' '}
      <MarkedText text={error.message} wanted={wanted} />
    </span>
  );
}
