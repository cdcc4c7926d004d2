import type { JobsResponse } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { displayState, StateBadge } from '../../../components/data/state-badge.js';
import table from '../../../components/data/table.module.css';
import { ProgressBar } from '../../../components/feedback/progress-bar.js';
import { MiddleEllipsis } from '../../../components/text/middle-ellipsis.js';
import { Age } from '../../../components/text/relative-time.js';
import { TwoLineText } from '../../../components/text/two-line-text.js';
import { formatBytes, formatCount } from '../../../format/number.js';
import { formatDuration } from '../../../format/time.js';
import { useServerNow } from '../../../live/server-now.js';
import { parseFraction } from '../../job-detail/attempt-notes.js';
import { DueTime } from '../due-time.js';
import { groupJobsHref } from '../filter-hrefs.js';
import { jobsText } from '../jobs-text.js';
import type { JobColumn } from './job-columns.js';
import { waitOf } from './job-line.js';
import styles from './job-table.module.css';

type Row = JobsResponse['rows'][number];

const { when } = jobsText;
/** Right-aligned columns. */
const NUMBERS: readonly JobColumn[] = ['attempt', 'priority', 'enqueued', 'duration', 'when', 'size'];

export function columnClass(column: JobColumn): string {
  return classNames(styles[column], NUMBERS.includes(column) && table.number);
}

interface JobCellProps {
  readonly column: Exclude<JobColumn, 'job'>;
  readonly row: Row;
  /** The job has left the list, but its row is still shown. */
  readonly removed: boolean;
}

export function JobCell({ column, row, removed }: JobCellProps) {
  return (
    <td className={columnClass(column)}>{column === 'when' && removed ? jobsText.removed : contentOf(column, row)}</td>
  );
}

function contentOf(column: JobCellProps['column'], row: Row): ReactNode {
  switch (column) {
    case 'state':
      return <StateBadge state={displayState(row)} />;
    case 'queue':
      return <TwoLineText text={row.queue} />;
    case 'group':
      return row.group === undefined ? null : <GroupLink queue={row.queue} group={row.group} />;
    case 'attempt':
      return <Attempts row={row} />;
    case 'priority':
      return formatCount(row.priority);
    case 'enqueued':
      return <Ago atMs={row.enqueuedAtMs} />;
    case 'duration':
      if (row.state === 'leased') return <Elapsed row={row} />;
      return row.durationMs === undefined ? null : row.durationMs < 1 ? '<1 ms' : formatDuration(row.durationMs);
    case 'when':
      return <When row={row} />;
    case 'size':
      return formatBytes(row.payloadBytes);
    case 'worker':
      return row.lease === undefined ? '–' : <MiddleEllipsis text={row.lease.worker} />;
  }
}

function GroupLink({ queue, group }: { readonly queue: string; readonly group: string }) {
  return (
    <Link href={groupJobsHref(queue, group)} className={styles.groupLink}>
      <TwoLineText text={group} />
    </Link>
  );
}

function Attempts({ row: { attempts, maxAttempts, state, step } }: { readonly row: Row }) {
  // A store does not count an attempt while it waits in a step.
  const started = attempts + Number(step?.state === 'waiting' && (state === 'scheduled' || state === 'ready'));
  return <span className={started > 1 ? styles.repeated : undefined}>{jobsText.attempts(started, maxAttempts)}</span>;
}

/** The list of the slowest jobs is not refreshed. Its rows keep the duration that sorted them, as the job may end. */
function Elapsed({ row: { lease, updatedAtMs, progress, durationMs } }: { readonly row: Row }) {
  const nowMs = useServerNow();
  const seconds = Math.floor((durationMs ?? nowMs - (lease?.leasedAtMs ?? updatedAtMs)) / 1_000);
  const fraction = progress === undefined ? undefined : parseFraction(progress);
  return (
    <>
      {seconds < 1 ? '<1 s' : formatDuration(seconds * 1_000)}
      {fraction !== undefined && <ProgressBar value={fraction} max={1} label={jobsText.progress} />}
    </>
  );
}

/** The most relevant time for the job's state: when it is due, how long it has waited, or when it last changed. */
function When({ row }: { readonly row: Row }) {
  if (row.state === 'leased') return when.now;
  if (row.state === 'ready') {
    return (
      <>
        {when.waiting} <Age atMs={row.runAtMs} />
      </>
    );
  }
  // The `runAtMs` of a job that waits for a message or for other jobs is only a deadline.
  const isDue = row.state === 'scheduled' && !row.suspended && (waitOf(row)?.kind ?? 'sleep') === 'sleep';
  return isDue ? <DueTime atMs={row.runAtMs} /> : <Ago atMs={row.updatedAtMs} />;
}

function Ago({ atMs }: { readonly atMs: number }) {
  return (
    <>
      <Age atMs={atMs} /> {when.ago}
    </>
  );
}
