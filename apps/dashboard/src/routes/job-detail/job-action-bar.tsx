import type { JobResponse, JobState, WhyReason } from '@holdfast/contract';
import { useLocation } from 'wouter';
import type { JobActionKind } from '../../api/actions.js';
import { useFeature, useSupportsActions } from '../../api/meta.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { ActionButton } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { actionText } from '../actions/action-text.js';
import { appliesTo, changesTime, roleFor, useJobActions } from '../actions/job-actions.js';
import { RedriveButton, useRedriveIfAllowed } from '../redrive/redrive-button.js';
import { redriveText } from '../redrive/redrive-text.js';
import { jobText } from './job-text.js';
import { useOpenJob } from './open-job.js';

const MAIN_ACTIONS: Partial<Record<JobState, JobActionKind>> = { dead: 'redrive', leased: 'cancel' };

interface JobActionBarProps {
  readonly job: JobResponse['job'];
  readonly steps?: JobResponse['steps'];
  readonly why?: JobResponse['why'];
}

/**
 * The job's main action, and a menu of the others that its state allows. The action that ends a wait is beside the
 * reason for that wait instead. A server without action routes only supports Retry.
 */
export function JobActionBar({ job, steps, why = [] }: JobActionBarProps) {
  const openDialog = useActionDialog();
  const supportsActions = useSupportsActions();
  const cloning = useFeature('clone');
  // The step decides when such a job continues.
  const waits = why.some(({ kind }) => kind === 'waitsInStep');
  const actions = useJobActions(job.state).filter(
    (action) =>
      appliesTo(job, action) && !(waits && changesTime(action)) && !(action === 'runNow' && why.some(isDelay)),
  );
  const { open } = useOpenJob();
  useRedriveKey(job);
  if (!supportsActions) {
    const request = { kind: 'ids', ids: [job.id] } as const;
    return job.state === 'dead' && <RedriveButton request={request} variant="primary" label={redriveText.one} />;
  }
  const main = actions.find((action) => action === MAIN_ACTIONS[job.state]);
  const others = [...(cloning ? (['clone'] as const) : []), ...actions.filter((action) => action !== main)];
  const button = (action: (typeof others)[number], variant: 'primary' | 'plain' | 'item', before?: () => void) => (
    <ActionButton
      key={action}
      requiredRole={roleFor(action)}
      variant={variant}
      onAction={() => {
        before?.();
        openDialog(
          action === 'clone' ? { kind: 'clone', job, steps, onDone: open } : { kind: 'job', action, job, steps },
        );
      }}
    >
      {action === 'clone' ? actionText.cloneButton : actionText.jobVerb(action)}
    </ActionButton>
  );
  return (
    <>
      {main !== undefined && button(main, main === 'redrive' ? 'primary' : 'plain')}
      {others.length > 0 && (
        <PopoverButton label={jobText.more} title={jobText.moreActions} variant="plain" size="regular">
          {(close) => others.map((action) => button(action, 'item', close))}
        </PopoverButton>
      )}
    </>
  );
}

/** Whether "Run now" ends this wait. */
export function isDelay({ kind }: WhyReason): boolean {
  return kind === 'notDue' || kind === 'retry';
}

/** Binds `r` to the open job on the Leases page. On other pages, the bulk action bar handles that key. */
function useRedriveKey(job: JobResponse['job']): void {
  const [path] = useLocation();
  const { redrive } = useRedriveIfAllowed();
  const redrivable = job.state === 'dead' && appliesTo(job, 'redrive');
  useShortcuts(path === '/leases' && redrivable ? { r: () => redrive({ kind: 'ids', ids: [job.id] }) } : {});
}
