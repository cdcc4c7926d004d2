import type { JobsResponse } from '@holdfast/contract';
import type { UseQueryResult } from '@tanstack/react-query';
import { useId, useRef, useState } from 'react';
import { Link } from 'wouter';
import table from '../../components/data/table.module.css';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { useFreshness } from '../../live/freshness.js';
import { useStableRows } from '../../live/stable-rows.js';
import { useOpenJob } from '../job-detail/open-job.js';
import { JobTable } from '../jobs/table/job-table.js';
import { LiveTableContainer } from '../live-table-container.js';
import { withParams } from '../search-params.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

const text = queueText.jobs;
const ROWS = 5;

interface RecentJobsProps {
  readonly queue: string;
  readonly query: UseQueryResult<JobsResponse>;
}

export function RecentJobs({ queue, query }: RecentJobsProps) {
  const titleId = useId();
  return (
    <section aria-labelledby={titleId}>
      <header className={styles.jobsHeader}>
        <h2 id={titleId}>{text.title}</h2>
        <Link href={`/jobs${withParams('', { queue, sort: 'slowest' })}`}>{text.slowest}</Link>
        <Link href={`/jobs${withParams('', { queue })}`}>{text.all}</Link>
      </header>
      <QueryBoundary query={query} loading={<Skeleton rows={ROWS + 2} label={text.loading} />}>
        {(response) => <Rows queue={queue} response={response} />}
      </QueryBoundary>
    </section>
  );
}

/** The rows stay while the pointer is on them or a job is open, because a busy queue replaces them at each refresh. */
function Rows({ queue, response }: { readonly queue: string; readonly response: JobsResponse }) {
  const container = useRef<HTMLDivElement>(null);
  const [isHovered, setHovered] = useState(false);
  const { openId, open, hrefOf } = useOpenJob();
  const rows = useStableRows(queue, response.rows, isHovered || openId !== undefined).rows.slice(0, ROWS);
  const dimmed = useFreshness().kind === 'stale';
  if (rows.length === 0) {
    return (
      <div className={table.frame}>
        <EmptyState title={text.empty} />
      </div>
    );
  }
  return (
    <LiveTableContainer ref={container} onHover={setHovered} note={null}>
      <JobTable
        rows={rows}
        filter={response.filter}
        // A job that newer ones have displaced is still in the queue.
        removed={new Set()}
        showState
        label={text.title}
        openId={openId}
        hrefOf={hrefOf}
        onOpen={open}
        dimmed={dimmed}
      />
    </LiveTableContainer>
  );
}
