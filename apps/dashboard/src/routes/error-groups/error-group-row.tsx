import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Icon } from '../../components/icon.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { ActionButton } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { jobsText } from '../jobs/jobs-text.js';
import { type ErrorGroup, errorOf, type GroupKind, messageOf, titleOf } from './error-group.js';
import { ErrorGroupDetails } from './error-group-details.js';
import { errorGroupText as text } from './error-group-text.js';
import styles from './error-groups.module.css';

interface ErrorGroupRowProps<Group> {
  readonly group: Group;
  readonly kind: GroupKind<Group>;
  /** The group is shown below its cause. */
  readonly nested: boolean;
  /** The group is missing from the latest response. */
  readonly removed: boolean;
  readonly open: boolean;
  readonly onToggle: () => void;
}

export function ErrorGroupRow<Group extends ErrorGroup>(props: ErrorGroupRowProps<Group>) {
  const { group, kind, nested, removed, open, onToggle } = props;
  const openDialog = useGroupDialog(kind);
  return (
    <>
      <tr data-row={group.fingerprint} className={classNames(open && styles.open, nested && styles.nested)}>
        <td className={classNames(styles.count, table.number)} data-noun={text.jobs(group.count)}>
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
          <TwoLineText text={text.countsOf(group.queues)} />
        </td>
        <td className={styles.time}>
          {removed ? <span className={table.muted}>{jobsText.removed}</span> : kind.time(group)}
        </td>
        <td className={styles.actions}>
          <ActionButton
            requiredRole="operator"
            size="small"
            aria-label={`${kind.actionLabel}: ${errorOf(group)}`}
            disabledReason={kind.disabledReason?.(group)}
            onAction={() => openDialog(group)}
          >
            {(group.count === 1 && kind.shortLabel) || kind.actionLabel}
          </ActionButton>
        </td>
      </tr>
      {open && (
        <tr className={styles.details}>
          <td colSpan={4}>
            <div className={styles.content}>
              <ErrorGroupDetails group={group}>{kind.properties(group)}</ErrorGroupDetails>
              <GroupActions group={group} kind={kind} />
            </div>
          </td>
          {/* It is hidden with its column. A wider span would add a column to a narrow table. */}
          <td className={styles.queues} />
        </tr>
      )}
    </>
  );
}

function ErrorText({ group, open }: Pick<ErrorGroupRowProps<ErrorGroup>, 'group' | 'open'>) {
  const { errorClass, example, frame } = group;
  const { message } = messageOf(group);
  return (
    <span className={styles.text}>
      <span className={styles.message}>
        <span className={styles.class}>
          <VisibleText text={errorClass} />
        </span>{' '}
        <VisibleText text={message === '' ? text.noMessage : message} />
      </span>
      {group.count > 1 && example?.representative === false && <span className={styles.mixed}>{text.mixed}</span>}
      {frame !== undefined && !open && (
        <span className={styles.frame}>
          <VisibleText text={frame} />
        </span>
      )}
    </span>
  );
}

function GroupActions<Group extends ErrorGroup>({ group, kind }: Pick<ErrorGroupRowProps<Group>, 'group' | 'kind'>) {
  const openDialog = useGroupDialog(kind);
  return (
    <div className={styles.groupActions}>
      <Link href={kind.hrefOf(group)}>{text.open(group.count)}</Link>
      <ActionButton requiredRole="admin" size="small" variant="quiet" onAction={() => openDialog(group, 'remove')}>
        {text.removeAll}
      </ActionButton>
    </div>
  );
}

/** Opens the bulk dialog for all jobs of a group. */
export function useGroupDialog<Group extends ErrorGroup>(kind: GroupKind<Group>) {
  const openDialog = useActionDialog();
  return (group: Group, action: GroupKind<Group>['action'] | 'remove' = kind.action): void =>
    openDialog({
      kind: 'bulk',
      description: titleOf(group),
      target: { action: { kind: action }, selection: { filter: kind.filterOf(group) } },
    });
}
