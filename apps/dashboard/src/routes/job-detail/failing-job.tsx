import type { FailingJob } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatNoun } from '../../format/number.js';
import { formatAge } from '../../format/time.js';
import { useServerNow } from '../../live/server-now.js';
import styles from './failing-job.module.css';
import { useOpenJob } from './open-job.js';

interface FailingJobProps {
  readonly job: FailingJob;
  /** Sets the note apart from the text around it. */
  readonly isFramed?: boolean;
  /** For a page that cannot show a job's panel. */
  readonly opensJobsPage?: boolean;
}

/** The error of the failing job that something waits for, with a link to that job. */
export function FailingJobNote({ job, isFramed, opensJobsPage }: FailingJobProps) {
  const { hrefOf } = useOpenJob();
  const { id, error } = job;
  return (
    <span className={classNames(styles.note, isFramed && styles.framed)}>
      <TwoLineText text={`${error.class}: ${error.message}`} />
      {/* In a banner, the countdown would be announced again at every change. */}
      <span aria-live="off">
        <VisibleText text={progressOf(job, useServerNow())} />{' '}
        <Link href={opensJobsPage ? `/jobs?job=${encodeURIComponent(id)}` : hrefOf(id)}>Open the failing job</Link>
      </span>
    </span>
  );
}

/** The note as a second row for an item of a list. */
export function FailingJobRow({ job }: { readonly job: FailingJob | undefined }) {
  if (job === undefined) return null;
  return (
    <tr className={styles.row}>
      <td>
        <FailingJobNote job={job} opensJobsPage />
      </td>
    </tr>
  );
}

function progressOf({ name, step, failures, state, retryAtMs = 0 }: FailingJob, nowMs: number): string {
  const subject = step === undefined ? `The job “${name}”` : `The step “${step}” of the job “${name}”`;
  const due = retryAtMs > nowMs ? `due in ${formatAge(retryAtMs - nowMs)}` : 'due now';
  const times = failures === 1 ? 'once' : formatNoun(failures, 'time');
  return `${subject} has failed ${times}. Its retry is ${state === 'leased' ? 'running' : due}.`;
}
