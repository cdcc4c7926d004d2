import type { BulkTarget, JobFilter, JobState, Total } from '@holdfast/contract';
import type { JobActKind } from '../../../api/actions.js';
import { useFeature } from '../../../api/meta.js';
import { Button } from '../../../components/controls/button.js';
import { showToast } from '../../../components/feedback/toasts.js';
import { focusedRow } from '../../../keyboard/row-focus.js';
import { useShortcuts } from '../../../keyboard/shortcuts.js';
import { ActButton } from '../../actions/action-button.js';
import { useAskToAct } from '../../actions/action-dialog-provider.js';
import { actWords } from '../../actions/action-text.js';
import { roleFor, useActsFor } from '../../actions/job-actions.js';
import { actOf } from '../../bulk/incomplete-action.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { useRedriveIfAllowed } from '../../redrive/redrive-button.js';
import { jobsText } from '../jobs-text.js';
import { ColumnsButton } from '../table/columns-button.js';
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

/** Always rendered, so that the table does not shift when the first job is selected. */
export function BulkBar({ selection, state, total, matching, shown }: BulkBarProps) {
  const exactTotal = total.relation === 'exact' ? total.value : undefined;
  const chosen = () => (selection.all && matching ? { filter: matching() } : { ids: selection.ids });
  const any = selection.all || selection.size > 0;
  useBarKeys(selection, state, chosen);
  return (
    <section className={styles.bar} aria-label={jobsText.selection}>
      <span role="status" className={any ? styles.count : styles.hint}>
        {selection.all
          ? jobsText.allSelected(exactTotal)
          : any
            ? jobsText.selected(selection.size)
            : jobsText.selectHint}
      </span>
      {any && (
        <Acts selection={selection} state={state} count={selection.all ? exactTotal : selection.size} chosen={chosen} />
      )}
      {!selection.all && matching && exactTotal !== shown && <SelectAll selection={selection} total={exactTotal} />}
      {any && (
        <Button look="quiet" size="small" onClick={selection.clear}>
          {jobsText.clear}
        </Button>
      )}
      <span className={styles.columns}>
        <ColumnsButton />
      </span>
    </section>
  );
}

function SelectAll({ selection, total }: { readonly selection: JobSelection; readonly total: number | undefined }) {
  if (!useFeature('bulk')) return null;
  return (
    <Button look="quiet" size="small" onClick={selection.chooseAll}>
      {jobsText.selectAll(total)}
    </Button>
  );
}

interface ActsProps extends Pick<BulkBarProps, 'selection' | 'state'> {
  /** Unknown for all matches of an unfinished search. */
  readonly count: number | undefined;
  readonly chosen: () => BulkTarget['selection'];
}

/**
 * Buttons for the actions that `state` allows. A list of mixed states offers all, and the plan shows how many jobs
 * qualify.
 */
function Acts({ selection, state, count, chosen }: ActsProps) {
  const ask = useAskToAct();
  const planned = useFeature('bulk');
  const { redrive } = useRedriveIfAllowed();
  const acts = useActsFor(state);
  const run = (act: JobActKind) => {
    if (act === 'redrive' && !planned) redrive({ kind: 'ids', ids: selection.ids, onDone: selection.clear });
    else ask({ kind: 'bulk', target: { act: actOf(act), selection: chosen() }, onDone: selection.clear });
  };
  const unavailable = !selection.all && selection.size > IDS_MAX ? jobsText.tooMany : undefined;
  return acts.map((act, index) => (
    <ActButton
      key={act}
      needs={roleFor(act)}
      look={act === 'redrive' && state === 'dead' ? 'primary' : 'plain'}
      size="small"
      unavailable={unavailable ?? (act === 'redrive' || planned ? undefined : jobsText.notPlanned)}
      onAct={() => run(act)}
    >
      {index === 0 && state !== undefined && count !== undefined ? jobsText.actOn(act, count) : actWords[act].verb}
    </ActButton>
  ));
}

/** `r` retries and `#` deletes the selection, or else the open job, or else the focused job. */
function useBarKeys(selection: JobSelection, state: JobState | undefined, chosen: ActsProps['chosen']): void {
  const { openId } = useOpenJob();
  const { redrive, refusal } = useRedriveIfAllowed();
  const ask = useAskToAct();
  const planned = useFeature('bulk');
  const meant = () => {
    // Prefer the open job: when its row leaves the list, focus moves to another job automatically.
    const one = openId ?? focusedRow()?.dataset.row;
    return selection.size > 0 ? selection.ids : one === undefined ? [] : [one];
  };
  const redriveMeant = () => {
    const ids = meant();
    const onDone = selection.clear;
    if (refusal !== undefined) showToast({ tone: 'done', text: refusal });
    else if (selection.all && planned)
      ask({ kind: 'bulk', target: { act: { kind: 'redrive' }, selection: chosen() }, onDone });
    else if (ids.length === 0) showToast({ tone: 'done', text: jobsText.selectFirst });
    else redrive({ kind: 'ids', ids, onDone });
  };
  const removeMeant = () => {
    const ids = meant();
    if (!planned || (ids.length === 0 && !selection.all)) showToast({ tone: 'done', text: jobsText.selectFirst });
    else {
      const jobs = selection.all ? chosen() : { ids };
      ask({ kind: 'bulk', target: { act: { kind: 'remove' }, selection: jobs }, onDone: selection.clear });
    }
  };
  useShortcuts({
    ...(state === undefined || state === 'dead' ? { r: redriveMeant } : {}),
    '#': removeMeant,
    ...((selection.size > 0 || selection.all) && openId === undefined ? { Escape: selection.clear } : {}),
  });
}
