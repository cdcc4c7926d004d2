import type { HistoryResponse, QueueStatisticsResponse, QueueWaitingResponse } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { queueStatisticsQuery, queueWaitingQuery } from '../../api/queue-statistics.js';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { formatCount } from '../../format/number.js';
import { useHistory } from '../../history/use-history.js';
import { SEARCH_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { withParams } from '../search-params.js';
import { JobCount } from './job-count.js';
import { useFirstRows } from './panel.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';
import { SectionBody } from './section.js';

const text = queueText.names;

interface Column {
  readonly title: string;
  /** Hidden in narrow windows. */
  readonly optional?: boolean;
  readonly cell: (name: string) => ReactNode;
}

export function JobNames({ queue }: { readonly queue: string }) {
  const refresh = useRefresh(SEARCH_REFRESH_MS);
  const query = useQuery(queueStatisticsQuery(queue, refresh));
  const waiting = useQuery(queueWaitingQuery(queue, refresh));
  const loading = <Skeleton rows={3} label={queueText.loadingStatistics} />;
  return (
    <QueryBoundary query={query} loading={loading}>
      {(statistics) => (
        <QueryBoundary query={waiting} loading={loading}>
          {(counted) => <NameTable statistics={statistics} waiting={counted} />}
        </QueryBoundary>
      )}
    </QueryBoundary>
  );
}

interface NameTableProps {
  readonly statistics: QueueStatisticsResponse;
  readonly waiting: QueueWaitingResponse;
}

function NameTable({ statistics, waiting }: NameTableProps) {
  const { queue } = statistics;
  const history = useHistory(queue).data;
  const names = new Set([...waiting.names, ...(history?.names ?? []), ...statistics.names].map(({ name }) => name));
  const { rows, more } = useFirstRows([...names]);
  if (history === undefined) return null;
  if (names.size === 0) return <SectionBody note={text.empty} />;
  const columns = [...waitingColumns(queue, waiting), ...columnsOf(statistics, history)];
  const basis = history.recording ? text.basis : text.sampleBasis(statistics);
  const classOf = ({ optional }: Column) => classNames(table.number, optional && styles.optional);
  return (
    <SectionBody note={waiting.uncounted ? `${basis} ${text.partial(waiting.uncounted)}` : basis}>
      <table className={classNames(table.table, table.figures, styles.names)}>
        <thead>
          <tr>
            <th scope="col">{text.columns.name}</th>
            {columns.map((column) => (
              <th key={column.title} scope="col" className={classOf(column)}>
                {column.title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((name) => (
            <tr key={name}>
              <td>
                {name === '' ? (
                  text.others
                ) : (
                  <Link href={`/jobs${withParams('', { queue, name })}`} className={styles.name}>
                    <TwoLineText text={name} />
                  </Link>
                )}
              </td>
              {columns.map((column) => (
                <td key={column.title} className={classOf(column)}>
                  {column.cell(name) ?? queueText.noData}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </SectionBody>
  );
}

/** A list has one state, so each state has a column whose figures link to their jobs. */
function waitingColumns(queue: string, { names, uncounted }: QueueWaitingResponse): Column[] {
  const counted = new Map(names.map((row) => [row.name, row]));
  return (['ready', 'scheduled'] as const).map((state) => ({
    title: text.columns[state],
    cell: (name) => {
      const jobs = counted.get(name)?.[state];
      if (jobs === undefined) return uncounted || name === '' ? undefined : '0';
      return <JobCount jobs={jobs} view={{ state, queue, name }} />;
    },
  }));
}

/** With history turned off, there are no counts, and run times come from the sample. */
function columnsOf({ names }: QueueStatisticsResponse, history: HistoryResponse): Column[] {
  const sampled = new Map(names.map((row) => [row.name, row]));
  const recorded = new Map(history.names.map((row) => [row.name, row]));
  const count = (outcome: 'completed' | 'failed'): Column => ({
    title: text.columns[outcome],
    cell: (name) => {
      const row = recorded.get(name);
      return row && formatCount(row[outcome]);
    },
  });
  const runTime = (percentile: 'p50' | 'p95'): Column => ({
    title: text.columns[percentile],
    cell: (name) => {
      const run = (history.recording ? recorded : sampled).get(name)?.run;
      return run && queueText.timings.duration(run[`${percentile}Ms`]);
    },
  });
  return [
    ...(history.recording ? [count('completed'), count('failed')] : []),
    { ...runTime('p50'), optional: true },
    { ...runTime('p95'), optional: history.recording },
  ];
}
