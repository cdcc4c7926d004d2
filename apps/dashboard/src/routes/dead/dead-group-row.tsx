import type { DeadGroup, ShownDeadGroup } from '@holdfast/contract';
import { Link } from 'wouter';
import { useFeature } from '../../api/meta.js';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Icon } from '../../components/icon.js';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { visibleText } from '../../format/untrusted-text.js';
import { ActionButton } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { jobsText } from '../jobs/jobs-text.js';
import { DeadGroupDetails } from './dead-group-details.js';
import styles from './dead-groups.module.css';
import { deadText } from './dead-text.js';

interface DeadGroupRowProps {
  readonly group: ShownDeadGroup;
  readonly queue: string | undefined;
  /** The group is shown below its cause. */
  readonly nested: boolean;
  /** The group is missing from the latest response. */
  readonly removed: boolean;
  readonly open: boolean;
  readonly onToggle: () => void;
}

export function DeadGroupRow({ group, queue, nested, removed, open, onToggle }: DeadGroupRowProps) {
  const redrive = useRedriveGroup(queue);
  return (
    <>
      <tr data-row={group.fingerprint} className={classNames(open && styles.open, nested && styles.nested)}>
        <td className={classNames(styles.count, table.number)} data-noun={deadText.jobs(group.count)}>
          {formatCount(group.count)}
        </td>
        <td className={styles.error}>
          <button type="button" data-row-target="" aria-expanded={open} className={styles.toggle} onClick={onToggle}>
            <span className={classNames(styles.chevron, open && styles.expanded)}>
              <Icon name="next" size={12} />
            </span>
            <ErrorText group={group} open={open} />
          </button>
        </td>
        <td className={classNames(styles.queues, table.muted)}>
          <TwoLineText text={deadText.countsOf(group.queues)} />
        </td>
        <td className={styles.last}>
          {removed ? <span className={table.muted}>{jobsText.removed}</span> : <LastDead group={group} />}
        </td>
        <td className={styles.actions}>
          <ActionButton
            requiredRole="operator"
            size="small"
            aria-label={deadText.redriveGroup(errorOf(group))}
            disabledReason={group.errorClass === 'DependencyDead' ? deadText.retryCause : undefined}
            onAction={() => redrive(group)}
          >
            {deadText.redrive(group.count)}
          </ActionButton>
        </td>
      </tr>
      {open && (
        <tr className={styles.details}>
          <td colSpan={5}>
            <div className={styles.content}>
              <DeadGroupDetails group={group} />
              <GroupActions group={group} queue={queue} />
            </div>
          </td>
        </tr>
      )}
    </>
  );
}

function ErrorText({ group, open }: Pick<DeadGroupRowProps, 'group' | 'open'>) {
  const { errorClass, example, frame } = group;
  const { message, isExample } = messageOf(group);
  return (
    <span className={styles.text}>
      <span className={styles.message}>
        <span className={styles.class}>
          <VisibleText text={errorClass} />
        </span>{' '}
        <VisibleText text={message === '' ? deadText.noMessage : message} />
      </span>
      {isExample && <span className={styles.example}>{deadText.example}</span>}
      {group.count > 1 && example?.representative === false && <span className={styles.mixed}>{deadText.mixed}</span>}
      {frame !== undefined && !open && (
        <span className={styles.frame}>
          <VisibleText text={frame} />
        </span>
      )}
    </span>
  );
}

function LastDead({ group }: Pick<DeadGroupRowProps, 'group'>) {
  return (
    <>
      <Age atMs={group.lastDeadAtMs} /> {deadText.ago}
    </>
  );
}

function GroupActions({ group, queue }: { readonly group: DeadGroup; readonly queue: string | undefined }) {
  const openDialog = useActionDialog();
  const supportsBulk = useFeature('bulk');
  const q = token('cause', group.fingerprint);
  const inQueue = queue === undefined ? '' : `&queue=${encodeURIComponent(queue)}`;
  return (
    <div className={styles.groupActions}>
      <Link href={`/jobs?state=dead${inQueue}&q=${encodeURIComponent(q)}`}>{deadText.open(group.count)}</Link>
      {supportsBulk && (
        <ActionButton
          requiredRole="admin"
          size="small"
          variant="quiet"
          onAction={() =>
            openDialog({
              kind: 'bulk',
              description: titleOf(group),
              target: { action: { kind: 'remove' }, selection: { filter: filterOf(group, queue) } },
            })
          }
        >
          {deadText.removeAll}
        </ActionButton>
      )}
    </div>
  );
}

/** Opens the bulk dialog to retry all jobs of a group. */
export function useRedriveGroup(queue: string | undefined): (group: DeadGroup) => void {
  const openDialog = useActionDialog();
  return (group) =>
    openDialog({
      kind: 'bulk',
      description: titleOf(group),
      target: { action: { kind: 'redrive' }, selection: { filter: filterOf(group, queue) } },
    });
}

/** A real message of the group. A mixed group has its general one instead, because an example would hide the others. */
function messageOf({ count, example, message: pattern }: ShownDeadGroup): { message: string; isExample: boolean } {
  if (example === undefined || !(example.representative || count === 1)) return { message: pattern, isExample: false };
  return { message: example.message, isExample: count > 1 && example.message !== pattern };
}

function errorOf(group: ShownDeadGroup): string {
  const { message } = messageOf(group);
  return visibleText(message === '' ? group.errorClass : `${group.errorClass}: ${message}`);
}

function titleOf(group: ShownDeadGroup): string {
  return messageOf(group).isExample ? deadText.errorsLike(errorOf(group)) : errorOf(group);
}

function filterOf(group: DeadGroup, queue: string | undefined) {
  return {
    state: 'dead' as const,
    errorFingerprint: group.fingerprint,
    ...(queue === undefined ? {} : { queue }),
  };
}
