import type { JobFlow, JobResponse, LimitScope, WhyReason } from '@holdfast/contract';
import { Link } from 'wouter';
import { useReadOnly, useSupportsActions } from '../../api/meta.js';
import { classNames } from '../../components/class-names.js';
import { displayState, StateBadge } from '../../components/data/state-badge.js';
import { Icon, type IconName } from '../../components/icon.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useServerNow } from '../../live/server-now.js';
import { ActionButton } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { actionText } from '../actions/action-text.js';
import { useResume } from '../actions/use-resume.js';
import { queueHref } from '../queue/queue-href.js';
import { useOpenJob } from './open-job.js';
import styles from './status-explanation.module.css';
import { explainReason, statusText } from './status-explanation-text.js';

/** Explains why a job is not running, or where it is running. The most important reason comes first. */
export function StatusExplanation({
  job,
  why,
}: {
  readonly job: JobResponse['job'];
  readonly why: readonly WhyReason[];
}) {
  const nowMs = useServerNow();
  const endsKnown = useReadOnly() === undefined;
  return (
    <section className={styles.why} aria-label={job.state === 'leased' ? statusText.running : statusText.title}>
      <h3 className={styles.title}>{job.state === 'leased' ? statusText.running : statusText.title}</h3>
      <ul>
        {why.map((reason, index) => (
          <li key={keyOf(reason)} className={classNames(styles.reason, index === 0 && styles.first)}>
            <Icon name={ICONS[reason.kind] ?? 'help'} size={14} />
            <span>
              {explainReason(reason, nowMs, endsKnown)}
              <ReasonLinks job={job} reason={reason} />
              {reason.kind === 'waitsForDependencies' && <Dependencies waitsFor={reason} />}
              {reason.kind === 'queuePaused' && <ResumeButton queue={job.queue} />}
              {reason.kind === 'rateLimited' && reason.rate === undefined && <ClearHoldButton scope={reason.scope} />}
              {reason.kind === 'groupPaused' && <ResumeButton queue={job.queue} group={job.group} />}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Several limits of one kind can hold a job. */
function keyOf(reason: WhyReason): string {
  return JSON.stringify([reason.kind, 'scope' in reason && reason.scope, 'rate' in reason]);
}

/** Links to the job that this one waits for, and to the page where its limits can be changed. */
function ReasonLinks({ job, reason }: { readonly job: JobResponse['job']; readonly reason: WhyReason }) {
  const { hrefOf } = useOpenJob();
  if (!('scope' in reason) && reason.kind !== 'followsJob') return null;
  return (
    <span className={styles.links}>
      {'jobId' in reason && <Link href={hrefOf(reason.jobId)}>{statusText.jobLink[reason.kind]}</Link>}
      {'scope' in reason && (
        <Link href={queueHref(job.queue, reason.scope.kind === 'group' ? job.group : undefined)}>
          {statusText.viewLimits}
        </Link>
      )}
    </span>
  );
}

function Dependencies({ waitsFor: { jobs, total } }: { readonly waitsFor: NonNullable<JobFlow['waitsFor']> }) {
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

/** Lets the user resume a paused queue or group without leaving the job. */
function ResumeButton({ queue, group }: { readonly queue: string; readonly group?: string | undefined }) {
  const supportsActions = useSupportsActions();
  const resume = useResume();
  if (!supportsActions) return null;
  return (
    <span className={styles.resume}>
      <ActionButton
        requiredRole="operator"
        size="small"
        aria-label={actionText.resumeQueue(visibleText(group ?? queue))}
        onAction={() => resume(queue, group)}
      >
        <Icon name="play" size={12} />
        {actionText.resume}
      </ActionButton>
    </span>
  );
}

function ClearHoldButton({ scope }: { readonly scope: LimitScope }) {
  const openDialog = useActionDialog();
  return (
    <span className={styles.resume}>
      <ActionButton requiredRole="operator" size="small" onAction={() => openDialog({ kind: 'clearHold', scope })}>
        {actionText.clearHold}
      </ActionButton>
    </span>
  );
}

const ICONS: Readonly<Record<WhyReason['kind'], IconName>> = {
  storeDown: 'storage',
  queuePaused: 'pause',
  groupPaused: 'pause',
  concurrencyFull: 'limit',
  rateLimited: 'limit',
  behindInGroup: 'jobs',
  followsJob: 'jobs',
  waitsForDependencies: 'flows',
  awaitsTurn: 'jobs',
  waitsInStep: 'scheduled',
  notDue: 'scheduled',
  retry: 'retrying',
  noHandler: 'warning',
  workersPaused: 'pause',
  workersBusy: 'leased',
  nameConcurrencyFull: 'limit',
  behind: 'jobs',
  next: 'next',
  leased: 'leased',
};
