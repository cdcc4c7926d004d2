import type { IdleQueue, LeasesResponse } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { useOpenJob } from '../job-detail/open-job.js';
import { formatJobsView } from '../jobs/jobs-view.js';
import styles from './leases.module.css';
import { leasesText } from './leases-text.js';

const text = leasesText.idle;

/** Stands in for the table of leases, and says what holds each queue's ready jobs. */
export function IdleQueues({ idleQueues, omittedIdleQueues }: LeasesResponse) {
  if (idleQueues.length === 0) return <EmptyState title={leasesText.emptyTitle}>{leasesText.emptyNote}</EmptyState>;
  return (
    <section className={styles.idle} aria-label={text.title}>
      <h3>{text.title}</h3>
      <ul>
        {idleQueues.map((queue) => (
          <IdleQueueItem key={queue.queue} {...queue} />
        ))}
        {omittedIdleQueues > 0 && <li className={styles.muted}>{text.more(omittedIdleQueues)}</li>}
      </ul>
    </section>
  );
}

function IdleQueueItem({ queue, ready, holds }: IdleQueue) {
  const { hrefOf } = useOpenJob();
  const lacksWorker = holds.some(({ reason }) => reason.kind === 'noHandler' && !reason.pausedWorkers);
  return (
    <li className={classNames(lacksWorker && styles.stalled)}>
      <Link href={`/jobs${formatJobsView({ queue, state: 'ready' })}`}>
        <VisibleText text={text.ready(ready, queue)} />
      </Link>
      <div>
        {holds.length === 0 && <p>{text.noHolds}</p>}
        {holds.map((hold) => (
          <p key={`${hold.reason.kind} ${hold.name}`}>
            <VisibleText text={text.hold(hold)} /> <Link href={hrefOf(hold.jobId)}>{text.example}</Link>
          </p>
        ))}
      </div>
    </li>
  );
}
