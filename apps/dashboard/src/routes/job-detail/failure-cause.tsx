import type { JobFlow, JobResponse } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import { Icon } from '../../components/icon.js';
import { visibleText } from '../../format/untrusted-text.js';
import { diedWithoutRunning } from '../actions/job-actions.js';
import { flowHref } from '../flows/flow-href.js';
import { useOpenJob } from './open-job.js';
import styles from './status-explanation.module.css';
import { explainFailure, statusText } from './status-explanation-text.js';

interface FailureCauseProps {
  readonly job: JobResponse['job'];
  readonly place: JobFlow | undefined;
}

/** Whether the job's flow ended it before it became ready. */
export function wasStoppedByFlow(job: JobResponse['job']): boolean {
  return diedWithoutRunning(job) || job.cancelCause === 'dependency';
}

/** The error of a dead job. If its flow ended a job before it could run, links to where it can be retried. */
export function FailureCause({ job, place }: FailureCauseProps) {
  const { hrefOf } = useOpenJob();
  if (!wasStoppedByFlow(job)) return <LastError job={job} />;
  return (
    <section className={styles.why} aria-label={statusText.neverRan}>
      <h3 className={styles.title}>{statusText.neverRan}</h3>
      <p className={classNames(styles.reason, styles.first)}>
        <Icon name="flows" size={14} />
        <span>
          {explainFailure(job, place)}
          {place !== undefined && (
            <span className={styles.links}>
              {place.cause !== undefined && (
                <Link href={hrefOf(place.cause.jobId)}>{statusText.openCause(visibleText(place.cause.key))}</Link>
              )}
              <Link href={flowHref(place.flow.id)}>{statusText.viewFlow[place.flow.kind]}</Link>
            </span>
          )}
        </span>
      </p>
    </section>
  );
}

function LastError({ job }: Pick<FailureCauseProps, 'job'>) {
  if (job.state !== 'dead' || job.lastError === undefined) return null;
  return (
    <section className={styles.why} aria-label={statusText.died}>
      <h3 className={styles.title}>{statusText.died}</h3>
      <p className={classNames(styles.reason, styles.first)}>
        <Icon name="dead" size={14} />
        <span className={styles.summary}>{explainFailure(job, undefined)}</span>
      </p>
    </section>
  );
}
