import type { QueueStatisticsResponse, QueueSummary } from '@holdfast/contract';
import { Link } from 'wouter';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { withParams } from '../search-params.js';
import { Panel, useFirstRows } from './panel.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

const text = queueText.errors;

interface RecentErrorsProps {
  readonly statistics: QueueStatisticsResponse;
  readonly queue: QueueSummary;
}

/** Each error links to the job that failed with it most recently. */
export function RecentErrors({ statistics, queue }: RecentErrorsProps) {
  const { rows, more } = useFirstRows(statistics.errors);
  if (rows.length === 0) {
    return <Panel title={text.title} note={queue.counts.dead + queue.retrying === 0 ? text.empty : text.notSampled} />;
  }
  return (
    <Panel title={text.title} note={text.basis(statistics, queue)}>
      <ul>
        {rows.map((error) => (
          <li key={error.jobId} className={styles.error}>
            <Link href={`/jobs${withParams('', { queue: queue.name, job: error.jobId })}`} className={styles.name}>
              <TwoLineText text={[error.errorClass, error.message].filter(Boolean).join(': ')} />
            </Link>
            <span className={styles.note}>
              {text.jobs(error)} · <VisibleText text={error.jobName} /> · <Age atMs={error.atMs} /> {text.ago}
            </span>
          </li>
        ))}
      </ul>
      {more}
    </Panel>
  );
}
