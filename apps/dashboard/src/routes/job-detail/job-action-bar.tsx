import type { JobResponse, JobState, WhyReason } from '@holdfast/contract';
import { useLocation } from 'wouter';
import type { JobActionKind } from '../../api/actions.js';
import { useFeature } from '../../api/meta.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { ActionButton, useDeniedReason } from '../actions/action-button.js';
import { type ActionRequest, useActionDialog } from '../actions/action-dialog-provider.js';
import { actionText } from '../actions/action-text.js';
import { actionsFor, appliesTo, changesTime, roleFor } from '../actions/job-actions.js';
import { redriveRequest } from '../bulk/redrive-requests.js';
import { jobText } from './job-text.js';
import { useOpenJob } from './open-job.js';

const MAIN_ACTIONS: Partial<Record<JobState, JobActionKind>> = { dead: 'redrive', leased: 'cancel' };

/**
 * The job's main action, and a menu of the others that its state allows. The action that ends a wait is beside the
 * reason for that wait instead.
 */
export function JobActionBar({ job, steps, why }: Pick<JobResponse, 'job' | 'steps' | 'why'>) {
  const openDialog = useActionDialog();
  const cloning = useFeature('clone');
  // The step decides when such a job continues.
  const waits = why.some(({ kind }) => kind === 'waitsInStep');
  const actions = actionsFor(job.state).filter(
    (action) =>
      appliesTo(job, action) && !(waits && changesTime(action)) && !(action === 'runNow' && why.some(isDelay)),
  );
  const { open } = useOpenJob();
  useRedriveKey(job);
  const main = actions.find((action) => action === MAIN_ACTIONS[job.state]);
  const others = [
    ...(cloning ? (['clone'] as const) : []),
    ...actions.filter((action) => action !== main),
    'erase' as const,
  ];
  const requestOf = (action: (typeof others)[number]): ActionRequest => {
    if (action === 'erase') return { kind: 'erase', ids: [job.id] };
    return action === 'clone' ? { kind: 'clone', job, steps, onDone: open } : { kind: 'job', action, job, steps };
  };
  const button = (action: (typeof others)[number], variant: 'primary' | 'plain' | 'item', before?: () => void) => (
    <ActionButton
      key={action}
      requiredRole={roleFor(action)}
      variant={variant}
      onAction={() => {
        before?.();
        openDialog(requestOf(action));
      }}
    >
      {labelOf(action)}
    </ActionButton>
  );
  return (
    <>
      {main !== undefined && button(main, main === 'redrive' ? 'primary' : 'plain')}
      <PopoverButton label={jobText.more} title={jobText.moreActions} variant="plain" size="regular">
        {(close) => others.map((action) => button(action, 'item', close))}
      </PopoverButton>
    </>
  );
}

function labelOf(action: JobActionKind | 'clone' | 'erase'): string {
  if (action === 'erase') return actionText.erase;
  return action === 'clone' ? actionText.cloneButton : actionText.jobVerb(action);
}

/** Whether "Run now" ends this wait. */
export function isDelay({ kind }: WhyReason): boolean {
  return kind === 'notDue' || kind === 'retry';
}

/** Binds `r` to the open job on the Leases page. On other pages, the bulk action bar handles that key. */
function useRedriveKey(job: JobResponse['job']): void {
  const [path] = useLocation();
  const openDialog = useActionDialog();
  const canOperate = useDeniedReason('operator') === undefined;
  const redrivable = canOperate && job.state === 'dead' && appliesTo(job, 'redrive');
  useShortcuts(path === '/leases' && redrivable ? { r: () => openDialog(redriveRequest({ ids: [job.id] })) } : {});
}
