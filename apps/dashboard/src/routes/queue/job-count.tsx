import type { Total } from '@holdfast/contract';
import { Link } from 'wouter';
import { formatTotal } from '../../format/number.js';
import { formatJobsView, type JobsView } from '../jobs/jobs-view.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

/** A figure in a table, which links to the jobs that it counts. */
export function JobCount({ jobs, view }: { readonly jobs: Total; readonly view: JobsView }) {
  if (jobs.value === 0) return jobs.relation === 'exact' ? '0' : queueText.noData;
  return (
    <Link href={`/jobs${formatJobsView(view)}`} className={styles.count}>
      {formatTotal(jobs)}
    </Link>
  );
}
