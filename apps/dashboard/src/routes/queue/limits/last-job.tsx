import { useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { lastJobOfGroupQuery } from '../../../api/limit-queries.js';
import { Age } from '../../../components/text/relative-time.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import styles from './limits.module.css';
import { groupsText } from './limits-text.js';

const text = groupsText.lastJob;

/** Any key can be paused, so this tells an idle group from a misspelled one. */
export function LastJob({ queue, group }: { readonly queue: string; readonly group: string }) {
  const { data, isError } = useQuery(lastJobOfGroupQuery(queue, group));
  const { hrefOf } = useOpenJob();
  const job = data?.rows[0];
  return (
    <p className={styles.note} role="status">
      {data === undefined ? (
        <span>{isError ? text.failed : text.searching}</span>
      ) : job === undefined ? (
        <span className={styles.caution}>
          <VisibleText text={[text.none, ...(data.warnings ?? [])].join(' ')} />
        </span>
      ) : (
        <span>
          <Link href={hrefOf(job.id)}>{text.found}</Link> {text.enqueued} <Age atMs={job.enqueuedAtMs} /> {text.ago}
        </span>
      )}
    </p>
  );
}
