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
import { ActButton } from '../actions/action-button.js';
import { useAskToAct } from '../actions/action-dialog-provider.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { jobsText } from '../jobs/jobs-text.js';
import { DeadGroupDetails } from './dead-group-details.js';
import styles from './dead-groups.module.css';
import { deadText } from './dead-text.js';

interface DeadGroupRowProps {
  readonly group: ShownDeadGroup;
  readonly queue: string | undefined;
  /** The group is missing from the latest response. */
  readonly gone: boolean;
  readonly open: boolean;
  readonly onToggle: () => void;
}

export function DeadGroupRow({ group, queue, gone, open, onToggle }: DeadGroupRowProps) {
  const redrive = useRedriveGroup(queue);
  return (
    <>
      <tr data-row={group.fingerprint} className={classNames(open && styles.open)}>
        <td className={classNames(styles.count, table.number)}>{formatCount(group.count)}</td>
        <td className={styles.error}>
          <button type="button" data-row-target="" aria-expanded={open} className={styles.toggle} onClick={onToggle}>
            <span className={classNames(styles.fold, open && styles.unfolded)}>
              <Icon name="next" size={12} />
            </span>
            <ErrorText group={group} />
          </button>
        </td>
        <td className={classNames(styles.queues, table.muted)}>
          <TwoLineText text={deadText.queuesOf(group.queues)} />
        </td>
        <td className={styles.last}>
          {gone ? <span className={table.muted}>{jobsText.gone}</span> : <LastDead group={group} />}
        </td>
        <td className={styles.acts}>
          <ActButton
            needs="operator"
            size="small"
            aria-label={deadText.redriveGroup(titleOf(group))}
            onAct={() => redrive(group)}
          >
            {deadText.redriveAll}
          </ActButton>
        </td>
      </tr>
      {open && (
        <tr className={styles.details}>
          <td colSpan={5}>
            <DeadGroupDetails group={group} />
            <GroupActs group={group} queue={queue} />
          </td>
        </tr>
      )}
    </>
  );
}

function ErrorText({ group }: Pick<DeadGroupRowProps, 'group'>) {
  const { errorClass, example, frame } = group;
  const message = example?.message ?? group.message;
  return (
    <span className={styles.text}>
      <span className={styles.message}>
        <span className={styles.class}>
          <VisibleText text={errorClass} />
        </span>{' '}
        <VisibleText text={message === '' ? deadText.noMessage : message} />
      </span>
      {example?.representative === false && <span className={styles.mixed}>{deadText.mixed}</span>}
      {frame !== undefined && (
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

function GroupActs({ group, queue }: { readonly group: DeadGroup; readonly queue: string | undefined }) {
  const ask = useAskToAct();
  const planned = useFeature('bulk');
  const q = token('group', group.fingerprint);
  const inQueue = queue === undefined ? '' : `&queue=${encodeURIComponent(queue)}`;
  return (
    <div className={styles.groupActs}>
      <Link href={`/jobs?state=dead${inQueue}&q=${encodeURIComponent(q)}`}>{deadText.open(group.count)}</Link>
      {planned && (
        <ActButton
          needs="admin"
          size="small"
          look="quiet"
          onAct={() =>
            ask({
              kind: 'bulk',
              about: titleOf(group),
              target: { act: { kind: 'remove' }, selection: { filter: filterOf(group, queue) } },
            })
          }
        >
          {deadText.removeAll}
        </ActButton>
      )}
    </div>
  );
}

/** Opens the bulk dialog to retry all jobs of a group. */
export function useRedriveGroup(queue: string | undefined): (group: DeadGroup) => void {
  const ask = useAskToAct();
  return (group) =>
    ask({
      kind: 'bulk',
      about: titleOf(group),
      target: { act: { kind: 'redrive' }, selection: { filter: filterOf(group, queue) } },
    });
}

/** Uses the message pattern, which holds for every job that an action changes. */
function titleOf({ errorClass, message }: DeadGroup): string {
  return visibleText(message === '' ? errorClass : `${errorClass}: ${message}`);
}

function filterOf(group: DeadGroup, queue: string | undefined) {
  return {
    state: 'dead' as const,
    errorFingerprint: group.fingerprint,
    ...(queue === undefined ? {} : { queue }),
  };
}
