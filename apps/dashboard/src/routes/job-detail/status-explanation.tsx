import type { JobResponse, WhyReason } from '@holdfast/contract';
import { useReadOnly, useSupportsActions } from '../../api/meta.js';
import { classNames } from '../../components/class-names.js';
import { Icon, type IconName } from '../../components/icon.js';
import { visibleText } from '../../format/untrusted-text.js';
import { useServerNow } from '../../live/server-now.js';
import { ActionButton } from '../actions/action-button.js';
import { actionText } from '../actions/action-text.js';
import { useResume } from '../actions/use-resume.js';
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
          <li key={reason.kind} className={classNames(styles.reason, index === 0 && styles.first)}>
            <Icon name={ICONS[reason.kind] ?? 'help'} size={14} />
            <span>
              {explainReason(reason, nowMs, endsKnown)}
              {reason.kind === 'queuePaused' && <ResumeButton queue={job.queue} />}
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Lets the user resume a paused queue without leaving the job. */
function ResumeButton({ queue }: { readonly queue: string }) {
  const supportsActions = useSupportsActions();
  const resume = useResume();
  if (!supportsActions) return null;
  return (
    <span className={styles.resume}>
      <ActionButton
        requiredRole="operator"
        size="small"
        aria-label={actionText.resumeQueue(visibleText(queue))}
        onAction={() => resume(queue)}
      >
        <Icon name="play" size={12} />
        {actionText.resume}
      </ActionButton>
    </span>
  );
}

const ICONS: Readonly<Record<WhyReason['kind'], IconName>> = {
  storeDown: 'storage',
  queuePaused: 'pause',
  notDue: 'scheduled',
  retry: 'retrying',
  noHandler: 'warning',
  workersBusy: 'leased',
  behind: 'jobs',
  next: 'next',
  leased: 'leased',
};
