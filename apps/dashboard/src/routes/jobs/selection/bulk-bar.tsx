import type { BulkTarget, JobFilter, JobState, Total } from '@holdfast/contract';
import type { JobActionKind } from '../../../api/actions.js';
import { Button } from '../../../components/controls/button.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { focusedRow } from '../../../keyboard/row-focus.js';
import { useShortcuts } from '../../../keyboard/shortcuts.js';
import { ActionButton, useDeniedReason } from '../../actions/action-button.js';
import { useActionDialog } from '../../actions/action-dialog-provider.js';
import { actionLabels, actionText } from '../../actions/action-text.js';
import { actionsFor, roleFor } from '../../actions/job-actions.js';
import { actionOf } from '../../bulk/incomplete-action.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { jobsText } from '../jobs-text.js';
import styles from './bulk-bar.module.css';
import type { JobSelection } from './selection.js';

/** The most IDs that the API accepts in one request. */
const IDS_MAX = 1_000;

interface BulkBarProps {
  readonly selection: JobSelection;
  readonly state: JobState | undefined;
  readonly total: Total;
  /** The filter of the list, with absolute times. Without it, jobs can only be selected individually. */
  readonly matching: (() => JobFilter) | undefined;
  /** The number of rows on this page. If more jobs match, the bar offers to select all of them. */
  readonly shown: number;
}

/** Appears with the first selected job. Its keys also work without a selection. */
export function BulkBar({ selection, state, total, matching, shown }: BulkBarProps) {
  const exactTotal = total.relation === 'exact' ? total.value : undefined;
  const { except } = selection;
  const currentSelection = () =>
    selection.all && matching ? { filter: matching(), ...(except.length > 0 && { except }) } : { ids: selection.ids };
  const matches = exactTotal === undefined ? undefined : Math.max(0, exactTotal - except.length);
  useBarKeys(selection, state, currentSelection);
  if (!selection.all && selection.size === 0) return null;
  return (
    <section className={styles.bar} aria-label={jobsText.selection}>
      <span role="status" className={styles.count}>
        {selection.all ? jobsText.allSelected(exactTotal, except.length) : jobsText.selected(selection.size)}
      </span>
      <BulkActions
        selection={selection}
        state={state}
        count={selection.all ? matches : selection.size}
        currentSelection={currentSelection}
      />
      <EraseButton selection={selection} />
      {!selection.all && matching && exactTotal !== shown && (
        <Button variant="quiet" size="small" onClick={selection.selectAll}>
          {jobsText.selectAll(exactTotal)}
        </Button>
      )}
      <Button variant="quiet" size="small" onClick={selection.clear}>
        {jobsText.clear}
      </Button>
    </section>
  );
}

interface BulkActionsProps extends Pick<BulkBarProps, 'selection' | 'state'> {
  /** The number of selected jobs. Unknown if all matches of an unfinished search are selected. */
  readonly count: number | undefined;
  readonly currentSelection: () => BulkTarget['selection'];
}

/**
 * Buttons for the actions that `state` allows. A list of mixed states offers all, and the plan shows how many jobs
 * qualify.
 */
function BulkActions({ selection, state, count, currentSelection }: BulkActionsProps) {
  const openDialog = useActionDialog();
  const run = (action: JobActionKind) =>
    openDialog({
      kind: 'bulk',
      target: { action: actionOf(action), selection: currentSelection() },
      onDone: selection.clear,
    });
  const tooMany = selection.all ? jobsText.tooManyExcluded : jobsText.tooMany;
  const disabledReason = selection.size + selection.except.length > IDS_MAX ? tooMany : undefined;
  return actionsFor(state).map((action, index) => (
    <ActionButton
      key={action}
      requiredRole={roleFor(action)}
      variant={action === 'redrive' && state === 'dead' ? 'primary' : 'plain'}
      size="small"
      disabledReason={disabledReason}
      onAction={() => run(action)}
    >
      {index === 0 && state !== undefined && count !== undefined
        ? jobsText.actionLabel(action, count)
        : actionLabels[action].verb}
    </ActionButton>
  ));
}

function EraseButton({ selection }: Pick<BulkBarProps, 'selection'>) {
  const openDialog = useActionDialog();
  return (
    <ActionButton
      requiredRole={roleFor('erase')}
      size="small"
      disabledReason={selection.all || selection.size > IDS_MAX ? jobsText.eraseNeedsIds : undefined}
      onAction={() => openDialog({ kind: 'erase', ids: selection.ids, onDone: selection.clear })}
    >
      {actionText.erase}
    </ActionButton>
  );
}

/** `r` retries and `#` deletes the selection, or else the open job, or else the focused job. */
function useBarKeys(
  selection: JobSelection,
  state: JobState | undefined,
  currentSelection: BulkActionsProps['currentSelection'],
): void {
  const { openId } = useOpenJob();
  const deniedReason = useDeniedReason('operator');
  const openDialog = useActionDialog();
  const targetIds = () => {
    // Prefer the open job: when its row leaves the list, focus moves to another job automatically.
    const one = openId ?? focusedRow()?.dataset.row;
    return selection.size > 0 ? selection.ids : one === undefined ? [] : [one];
  };
  const run = (kind: 'redrive' | 'remove') => {
    const ids = targetIds();
    if (ids.length === 0 && !selection.all) showToast({ tone: 'notice', text: jobsText.selectFirst });
    else {
      const jobs = selection.all ? currentSelection() : { ids };
      openDialog({ kind: 'bulk', target: { action: { kind }, selection: jobs }, onDone: selection.clear });
    }
  };
  const redriveTargets = () => {
    if (deniedReason === undefined) run('redrive');
    else showToast({ tone: 'notice', text: deniedReason });
  };
  useShortcuts({
    ...(state === undefined || state === 'dead' ? { r: redriveTargets } : {}),
    '#': () => run('remove'),
    ...((selection.size > 0 || selection.all) && openId === undefined ? { Escape: selection.clear } : {}),
  });
}
