import type { JobResponse } from '@holdfast/contract';
import { useLocation } from 'wouter';
import { useFeature, useSupportsActions } from '../../api/meta.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { ActionButton } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { actionText } from '../actions/action-text.js';
import { appliesTo, changesTime, isInternalQueue, roleFor, useJobActions } from '../actions/job-actions.js';
import { RedriveButton, useRedriveIfAllowed } from '../redrive/redrive-button.js';
import { redriveText } from '../redrive/redrive-text.js';
import styles from './job-panel.module.css';
import { jobText } from './job-text.js';
import { useOpenJob } from './open-job.js';

interface JobActionBarProps {
  readonly job: JobResponse['job'];
  readonly steps?: JobResponse['steps'];
  readonly why?: JobResponse['why'];
}

/** Buttons for the actions that the job's state allows. A server without action routes only supports Retry. */
export function JobActionBar({ job, steps, why }: JobActionBarProps) {
  const openDialog = useActionDialog();
  const supportsActions = useSupportsActions();
  const cloning = useFeature('clone');
  // The step decides when such a job continues.
  const waits = why?.some(({ kind }) => kind === 'waitsInStep');
  const actions = useJobActions(job.state).filter(
    (action) => appliesTo(job, action) && !(waits && changesTime(action)),
  );
  const { open } = useOpenJob();
  useRedriveKey(job);
  if (isInternalQueue(job.queue)) return <p className={styles.internal}>{jobText.internal}</p>;
  if (!supportsActions) return job.state === 'dead' ? <RedriveOnlyBar id={job.id} /> : null;
  return (
    <div className={styles.actions}>
      {actions.map((action) => (
        <ActionButton
          key={action}
          requiredRole={roleFor(action)}
          size="small"
          variant={action === 'redrive' || action === 'runNow' ? 'primary' : 'plain'}
          onAction={() => openDialog({ kind: 'job', action, job, steps })}
        >
          {actionText.jobVerb(action)}
        </ActionButton>
      ))}
      {cloning && (
        <ActionButton
          requiredRole={roleFor('clone')}
          size="small"
          onAction={() => openDialog({ kind: 'clone', job, steps, onDone: open })}
        >
          {actionText.cloneButton}
        </ActionButton>
      )}
    </div>
  );
}

function RedriveOnlyBar({ id }: { readonly id: string }) {
  return (
    <div className={styles.actions}>
      <RedriveButton request={{ kind: 'ids', ids: [id] }} size="small" variant="primary" label={redriveText.one} />
    </div>
  );
}

/** Binds `r` to the open job on the Leases page. On other pages, the bulk action bar handles that key. */
function useRedriveKey(job: JobResponse['job']): void {
  const [path] = useLocation();
  const { redrive } = useRedriveIfAllowed();
  const redrivable = job.state === 'dead' && appliesTo(job, 'redrive') && !isInternalQueue(job.queue);
  useShortcuts(path === '/leases' && redrivable ? { r: () => redrive({ kind: 'ids', ids: [job.id] }) } : {});
}
