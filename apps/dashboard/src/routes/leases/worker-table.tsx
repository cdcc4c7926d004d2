import type { WorkerProcess, WorkerSummary } from '@holdfast/contract';
import { useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import { StatusBadge } from '../../components/data/status-badge.js';
import table from '../../components/data/table.module.css';
import { TableHead } from '../../components/data/table-head.js';
import { Icon } from '../../components/icon.js';
import { MiddleEllipsis } from '../../components/text/middle-ellipsis.js';
import { Age } from '../../components/text/relative-time.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { visibleText } from '../../format/untrusted-text.js';
import { workerJobsHref } from '../jobs/filter-hrefs.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

const COLUMNS = ['process', 'status', 'queues', 'busy', 'seen'] as const;
const TONES = { crashed: 'critical', unresponsive: 'warning', running: 'good', stopped: 'notice' } as const;
/** With more workers than this in all, each process starts collapsed. */
const EXPANDED_WORKERS_MAX = 8;

/** Lists processes with their status and load. One that has several workers expands to show them. */
export function WorkerTable({ processes }: { readonly processes: readonly WorkerProcess[] }) {
  const isShort = processes.reduce((sum, { workerCount }) => sum + workerCount, 0) <= EXPANDED_WORKERS_MAX;
  return (
    <table className={classNames(table.table, styles.leases)} aria-label={leasesText.workers}>
      <TableHead columns={COLUMNS} labels={leasesText.workerColumns} styles={styles} />
      <tbody>
        {processes.map((process) => (
          <ProcessRows key={`${process.name} ${process.status}`} process={process} isShort={isShort} />
        ))}
      </tbody>
    </table>
  );
}

function ProcessRows({ process, isShort }: { readonly process: WorkerProcess; readonly isShort: boolean }) {
  const { name, status, workers, workerCount } = process;
  const [expanded, setExpanded] = useState(isShort && status === 'running');
  const only = workerCount === 1 ? workers[0] : undefined;
  const listed = expanded && !only ? workers : [];
  const label = <MiddleEllipsis text={name} />;
  return (
    <>
      <tr>
        <td className={table.mono} title={visibleText(name)}>
          {workerCount === 0 && label}
          {only && <Link href={workerJobsHref(only.name)}>{label}</Link>}
          {workerCount > 1 && (
            <button
              type="button"
              className={styles.expand}
              aria-expanded={expanded}
              onClick={() => setExpanded(!expanded)}
            >
              {label}
              <Icon name={expanded ? 'down' : 'next'} size={12} />
            </button>
          )}
        </td>
        <td>
          <ProcessStatus {...process} />
        </td>
        <LoadCells
          queues={only ? describeQueues(only) : summariseQueues(process)}
          load={{ ...process, waiting: workers.some(({ waiting }) => waiting) }}
          status={status}
        />
      </tr>
      {listed.map((worker) => (
        <tr key={worker.name} className={styles.member}>
          <td colSpan={worker.isPaused ? 1 : 2} className={table.mono} title={visibleText(worker.name)}>
            <Link href={workerJobsHref(worker.name)}>
              <MiddleEllipsis text={worker.name} />
            </Link>
          </td>
          {worker.isPaused && <td>{status === 'running' && <PausedBadge label={leasesText.paused} />}</td>}
          <LoadCells queues={describeQueues(worker)} load={worker} status={status} />
        </tr>
      ))}
      {expanded && workerCount > workers.length && (
        <tr className={styles.member}>
          <td colSpan={COLUMNS.length} className={table.muted}>
            {leasesText.moreWorkers(workerCount - workers.length)}
          </td>
        </tr>
      )}
    </>
  );
}

function ProcessStatus({ status, workerCount, pausedWorkers }: WorkerProcess) {
  if (status !== 'running' || !pausedWorkers)
    return <StatusBadge tone={TONES[status]} label={leasesText.status[status]} />;
  return (
    <PausedBadge label={pausedWorkers === workerCount ? leasesText.paused : leasesText.somePaused(pausedWorkers)} />
  );
}

function PausedBadge({ label }: { readonly label: string }) {
  return <StatusBadge tone="notice" icon="pause" label={label} />;
}

interface LoadCellsProps extends Pick<WorkerProcess, 'status'> {
  readonly queues: string;
  readonly load: Omit<WorkerSummary, 'queues'>;
}

function LoadCells({ queues, load, status }: LoadCellsProps) {
  const isRunning = status === 'running';
  return (
    <>
      <td className={classNames(styles.queues, table.muted)} title={visibleText(queues)}>
        <VisibleText text={queues} />
      </td>
      <td className={styles.busy}>{(isRunning && load.free > 0) || load.busy > 0 ? <Slots {...load} /> : '–'}</td>
      <td className={classNames(styles.seen, table.muted)}>
        {isRunning && load.waiting ? (
          leasesText.waiting
        ) : (
          <>
            <Age atMs={load.lastSeenAtMs} /> {leasesText.ago}
          </>
        )}
      </td>
    </>
  );
}

function summariseQueues({ workers, workerCount }: WorkerProcess): string {
  if (workerCount > workers.length) return leasesText.workerCount(workerCount);
  return leasesText.queueList(workers.flatMap(({ queues }) => queues)) || '–';
}

function describeQueues({ queues, names }: WorkerSummary): string {
  return leasesText.queueList(queues) + (names === undefined ? '' : `: ${names.join(', ')}`);
}

/** A bar that shows how many of the worker's slots are busy. */
function Slots({ busy, free }: Pick<WorkerSummary, 'busy' | 'free'>) {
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
