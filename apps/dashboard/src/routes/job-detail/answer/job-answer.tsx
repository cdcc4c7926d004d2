import type { JobError, JobResponse } from '@holdfast/contract';
import { cancellationOf, cancellationText, endText } from '@holdfast/contract/internal/filter';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { Icon } from '../../../components/icon.js';
import { ScrollRegion } from '../../../components/scroll-region.js';
import { formatDateTime } from '../../../format/time.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { diedWithoutRunning } from '../../actions/job-actions.js';
import { flowHref } from '../../flows/flow-href.js';
import { token } from '../../jobs/filter/filter-tokens.js';
import { withParams } from '../../search-params.js';
import { ErrorMessage } from '../errors/error-message.js';
import { StackView } from '../errors/stack-view.js';
import { jobText } from '../job-text.js';
import { JobValue } from '../job-value.js';
import { useOpenJob } from '../open-job.js';
import { RetryStepButton } from '../steps/retry-from-dialog.js';
import styles from './answer.module.css';
import { CancelSteps } from './cancel-steps.js';
import { RunningStatus } from './running-status.js';
import { StatusExplanation } from './status-explanation.js';
import { explainFailure, statusText } from './status-explanation-text.js';

interface AnswerProps {
  readonly response: JobResponse;
}

/** What a user who opens the job wants to know: why it failed, why it waits, how far it is, or what it returned. */
export function JobAnswer({ response }: AnswerProps) {
  const { job, why } = response;
  if (wasStoppedByFlow(job)) return <NeverRan response={response} />;
  const error = currentError(response);
  if (error !== undefined) return <Failure response={response} error={error} />;
  if (job.state === 'completed') return <Result job={job} />;
  if (job.state === 'cancelled') return <Cancellation response={response} />;
  if (job.lease !== undefined) return <RunningStatus response={response} lease={job.lease} />;
  if (why.length === 0) return null;
  return (
    <section className={styles.card} aria-label={statusText.title}>
      <h3 className={classNames(styles.head, styles.waiting)}>{statusText.title}</h3>
      <StatusExplanation response={response} />
    </section>
  );
}

/** Whether the job's flow ended it before it became ready. */
function wasStoppedByFlow(job: JobResponse['job']): boolean {
  return diedWithoutRunning(job) || job.cancelCause === 'dependency';
}

/** The error of a job that is dead, or that waits for its own retry or that of a step. Only attempts have a stack. */
export function currentError({ job, why, waitingStep }: JobResponse): JobError | undefined {
  if (wasStoppedByFlow(job)) return undefined;
  const hasFailed = job.state === 'dead' || why.some(({ kind }) => kind === 'retry');
  return hasFailed ? (job.attemptLog.at(-1)?.error ?? job.lastError) : waitingStep?.error;
}

function Failure({ response, error }: AnswerProps & { readonly error: JobError }) {
  const { job, why, steps, sameError } = response;
  const isDead = job.state === 'dead';
  const end = isDead ? endText(error, job.retryLimit, formatDateTime) : undefined;
  return (
    <section className={classNames(styles.card, isDead ? styles.dead : styles.retrying)} aria-label={statusText.died}>
      <ScrollRegion className={classNames(styles.head, styles.error)} label={statusText.errorMessage}>
        <ErrorMessage error={error} />
      </ScrollRegion>
      {end !== undefined && <p className={styles.part}>{visibleText(end)}</p>}
      <StackView error={error} label={jobText.stack} showsEnd={false} />
      {why.length > 0 && <StatusExplanation response={response} />}
      {steps?.blockedAt !== undefined && (
        <p className={classNames(styles.part, styles.withAction)}>
          <span>{statusText.blockedAt(visibleText(steps.blockedAt))}</span>
          <RetryStepButton job={job} request={{ step: steps.blockedAt, only: true }} />
        </p>
      )}
      {sameError !== undefined && (
        <p className={styles.part}>
          <Link
            className={styles.forward}
            href={`/jobs${withParams('', { state: 'dead', q: token('cause', sameError.fingerprint) })}`}
          >
            {statusText.sameError(sameError.otherJobs)}
            <Icon name="next" size={12} />
          </Link>
        </p>
      )}
    </section>
  );
}

/** Links to the job or flow through which this job can be retried. */
function NeverRan({ response: { job, flow: place } }: AnswerProps) {
  const { hrefOf } = useOpenJob();
  return (
    <section className={classNames(styles.card, job.state === 'dead' && styles.dead)} aria-label={statusText.neverRan}>
      <h3 className={styles.head}>{statusText.neverRan}</h3>
      <p className={styles.part}>
        {explainFailure(job, place)}
        {place !== undefined && (
          <span className={styles.links}>
            {place.cause !== undefined && (
              <Link href={hrefOf(place.cause.jobId)}>{statusText.openCause(visibleText(place.cause.key))}</Link>
            )}
            <Link href={flowHref(place.flow.id)}>{statusText.viewFlow[place.flow.kind]}</Link>
          </span>
        )}
      </p>
    </section>
  );
}

function Result({ job }: Pick<JobResponse, 'job'>) {
  if (job.result !== undefined) return <JobValue job={job} part="result" />;
  return (
    <p className={classNames(styles.card, styles.head)}>{job.resultLost ? jobText.resultLost : jobText.noResult}</p>
  );
}

function Cancellation({ response: { job, cancelledRun } }: AnswerProps) {
  const cancellation = cancellationOf(job);
  if (cancellation === undefined) return null;
  return (
    <div className={styles.card}>
      <p className={styles.head}>{visibleText(`It ${cancellationText(cancellation)}`)}</p>
      {cancelledRun !== undefined && (
        <div className={styles.part}>
          <CancelSteps run={cancelledRun} />
        </div>
      )}
    </div>
  );
}
