import type { JobResponse, ShownStep, WhyReason } from '@holdfast/contract';
import { Link } from 'wouter';
import { displayState, StateBadge } from '../../../components/data/state-badge.js';
import { Icon } from '../../../components/icon.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { useServerNow } from '../../../live/server-now.js';
import { ActionButton, useDeniedReason } from '../../actions/action-button.js';
import { useActionDialog } from '../../actions/action-dialog-provider.js';
import { actionText } from '../../actions/action-text.js';
import { appliesTo, isInternalQueue } from '../../actions/job-actions.js';
import { type ResumeRequest, useResume } from '../../actions/use-resume.js';
import { flowHref } from '../../flows/flow-href.js';
import { queueHref } from '../../queue/queue-href.js';
import { FailingJobNote } from '../failing-job.js';
import { isDelay } from '../job-action-bar.js';
import { useOpenJob } from '../open-job.js';
import { SendMessageButton } from '../steps/message-dialog.js';
import styles from './answer.module.css';
import { explainReason, statusText } from './status-explanation-text.js';

/** Explains why a job is not running, with the action that ends each wait. The most important reason comes first. */
export function StatusExplanation({ response }: { readonly response: JobResponse }) {
  const { job, why, waitingStep } = response;
  const nowMs = useServerNow();
  const allowsActions = !isInternalQueue(job.queue);
  return (
    <ul className={styles.reasons}>
      {why.map((reason) => (
        <li key={keyOf(reason)} className={styles.withAction}>
          <span>
            {explainReason(reason, nowMs, waitingStep?.messages)}
            {'failing' in reason && reason.failing && <FailingJobNote job={reason.failing} isFramed />}
            <ReasonLinks response={response} reason={reason} />
            {reason.kind === 'waitsForDependencies' && <Dependencies waitsFor={reason} />}
          </span>
          {allowsActions && <ReasonAction response={response} reason={reason} />}
        </li>
      ))}
    </ul>
  );
}

interface ReasonProps {
  readonly response: JobResponse;
  readonly reason: WhyReason;
}

/** Several limits of one kind can hold a job. */
function keyOf(reason: WhyReason): string {
  return JSON.stringify([reason.kind, 'scope' in reason && reason.scope, 'rate' in reason]);
}

/** Links to the jobs that this one waits for, and to the page where its limits can be changed. */
function ReasonLinks({ response: { job, waitingStep }, reason }: ReasonProps) {
  const { hrefOf } = useOpenJob();
  const flowId = reason.kind === 'waitsInStep' ? waitingStep?.flowId : undefined;
  return (
    <span className={styles.links}>
      {'jobId' in reason && !('failing' in reason) && (
        <Link href={hrefOf(reason.jobId)}>{statusText.jobLink[reason.kind]}</Link>
      )}
      {'scope' in reason && (
        <Link href={queueHref(job.queue, reason.scope.kind === 'group' ? job.group : undefined)}>
          {statusText.viewLimits}
        </Link>
      )}
      {flowId !== undefined && <Link href={flowHref(flowId)}>{statusText.viewJobs}</Link>}
    </span>
  );
}

function Dependencies({
  waitsFor: { jobs, total },
}: {
  readonly waitsFor: Extract<WhyReason, { kind: 'waitsForDependencies' }>;
}) {
  const { hrefOf } = useOpenJob();
  if (jobs.length === 0) return null;
  return (
    <>
      {jobs.map((job) => (
        <span key={job.jobId} className={styles.dependency}>
          <Link href={hrefOf(job.jobId)}>
            <VisibleText text={job.key} />
          </Link>
          <StateBadge state={displayState(job)} />
        </span>
      ))}
      {total.value > jobs.length && statusText.moreDependencies(total.value - jobs.length)}
    </>
  );
}

function ReasonAction({ response: { job, steps, waitingStep }, reason }: ReasonProps) {
  const openDialog = useActionDialog();
  if (reason.kind === 'queuePaused') return <ResumeButton queue={job.queue} expected={reason} />;
  if (reason.kind === 'groupPaused') return <ResumeButton queue={job.queue} group={job.group} expected={reason} />;
  if (reason.kind === 'waitsInStep' && waitingStep?.messages) return <SendButton jobId={job.id} step={waitingStep} />;
  if (reason.kind === 'rateLimited' && reason.rate === undefined) {
    return (
      <ActionButton requiredRole="operator" onAction={() => openDialog({ kind: 'clearHold', scope: reason.scope })}>
        {actionText.clearHold}
      </ActionButton>
    );
  }
  if (!isDelay(reason) || !appliesTo(job, 'runNow')) return null;
  return (
    <ActionButton
      requiredRole="operator"
      variant="primary"
      onAction={() => openDialog({ kind: 'job', action: 'runNow', job, steps })}
    >
      {actionText.jobVerb('runNow')}
    </ActionButton>
  );
}

/** Lets the user resume a paused queue or group without leaving the job. */
function ResumeButton(request: ResumeRequest) {
  const resume = useResume();
  return (
    <ActionButton
      requiredRole="operator"
      variant="primary"
      aria-label={actionText.resumeQueue(visibleText(request.group ?? request.queue))}
      onAction={() => resume(request)}
    >
      <Icon name="play" size={12} />
      {actionText.resume}
    </ActionButton>
  );
}

/** Operators may take every other action here, so this one says why they may not, without a tooltip. */
function SendButton({ jobId, step }: { readonly jobId: string; readonly step: ShownStep }) {
  const deniedReason = useDeniedReason('admin');
  return (
    <>
      <SendMessageButton jobId={jobId} step={step} variant="primary" />
      {deniedReason !== undefined && <span className={styles.denied}>{deniedReason}</span>}
    </>
  );
}
