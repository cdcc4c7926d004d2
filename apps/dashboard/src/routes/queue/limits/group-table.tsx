import type { GroupDefaults, GroupStatus } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import badge from '../../../components/data/state-badge.module.css';
import table from '../../../components/data/table.module.css';
import { TableHead } from '../../../components/data/table-head.js';
import { Icon } from '../../../components/icon.js';
import { Age } from '../../../components/text/relative-time.js';
import { TwoLineText } from '../../../components/text/two-line-text.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatCount } from '../../../format/number.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { useServerNow } from '../../../live/server-now.js';
import { ActionButton } from '../../actions/action-button.js';
import { useActionDialog } from '../../actions/action-dialog-provider.js';
import { actionText } from '../../actions/action-text.js';
import { useResume } from '../../actions/use-resume.js';
import { groupJobsHref } from '../../jobs/filter-hrefs.js';
import { queuesText } from '../../queues/queues-text.js';
import styles from './groups.module.css';
import { LimitNotes, type SubjectProps } from './limit-notes.js';
import { groupSubject, holdOf } from './limit-subject.js';
import notes from './limits.module.css';
import { limitsText, groupsText as text } from './limits-text.js';

const COLUMNS = ['group', 'waiting', 'running', 'oldest', 'state', 'actions'] as const;
const ICON_ONLY = { requiredRole: 'operator', variant: 'quiet', size: 'small', square: true } as const;

const COLOURS: Readonly<Record<GroupCondition, string | undefined>> = {
  'held by dead job': badge.dead,
  paused: badge.retrying,
  'rate limited': badge.scheduled,
  'at limit': badge.scheduled,
  running: badge.leased,
  queued: badge.ready,
  idle: badge.cancelled,
};

export interface GroupContext extends Pick<SubjectProps, 'onRequest'> {
  readonly queue: string;
  readonly defaults: GroupDefaults;
}

type RowProps = GroupContext & { readonly status: GroupStatus };

type GroupCondition = 'held by dead job' | 'paused' | 'rate limited' | 'at limit' | 'running' | 'queued' | 'idle';

export function GroupTable({ groups, ...context }: GroupContext & { readonly groups: readonly GroupStatus[] }) {
  return (
    <table className={classNames(table.table, styles.table)} aria-label={text.title}>
      <TableHead columns={COLUMNS} labels={text.columns} styles={styles} />
      {groups.map((status) => (
        <tbody key={status.group}>
          <GroupRow status={status} {...context} />
          <NotesRow status={status} {...context} />
        </tbody>
      ))}
    </table>
  );
}

function GroupRow(props: RowProps) {
  const { queue, defaults, status } = props;
  const { group, waiting, leased, limits, head } = status;
  const condition = conditionOf(status, defaults, useServerNow());
  return (
    <tr>
      <td>
        <Link href={groupJobsHref(queue, group)} className={styles.key}>
          <TwoLineText text={group} />
        </Link>
      </td>
      <td className={styles.waiting}>{formatCount(waiting)}</td>
      <td className={styles.running}>
        {limits.concurrency ? limitsText.used(leased, formatCount(limits.concurrency)) : formatCount(leased)}
      </td>
      <td className={styles.oldest}>{head !== undefined && <Age atMs={head.enqueuedAtMs} />}</td>
      <td className={styles.state}>
        <span className={classNames(badge.badge, COLOURS[condition])}>{condition}</span>
      </td>
      <td className={styles.actions}>
        <GroupButtons {...props} />
      </td>
    </tr>
  );
}

function GroupButtons({ queue, defaults, status, onRequest }: RowProps) {
  const openDialog = useActionDialog();
  const resume = useResume();
  const { group, paused } = status;
  const subject = groupSubject(queue, status, defaults);
  const change = limitsText.changeOf(subject.target);
  const toggle = (paused === undefined ? actionText.pauseQueue : actionText.resumeQueue)(visibleText(group));
  return (
    <>
      <ActionButton
        {...ICON_ONLY}
        aria-label={change}
        title={change}
        onAction={() => onRequest({ kind: 'change', subject })}
      >
        <Icon name="limit" size={14} />
      </ActionButton>
      <ActionButton
        {...ICON_ONLY}
        aria-label={toggle}
        title={toggle}
        onAction={() => (paused === undefined ? openDialog({ kind: 'pause', queue, group }) : resume(queue, group))}
      >
        <Icon name={paused === undefined ? 'pause' : 'play'} size={14} />
      </ActionButton>
    </>
  );
}

/** Says who paused the group or changed its limits, and what holds it. */
function NotesRow({ queue, defaults, status, onRequest }: RowProps) {
  const nowMs = useServerNow();
  const { head, paused, override } = status;
  const subject = groupSubject(queue, status, defaults);
  if (head?.state !== 'dead' && (paused ?? override ?? holdOf(subject, nowMs)) === undefined) return null;
  return (
    <tr className={styles.notes}>
      <td colSpan={COLUMNS.length}>
        {head?.state === 'dead' && (
          <p className={notes.note}>
            <Link href={`/jobs?job=${encodeURIComponent(head.id)}`}>{text.deadJob}</Link>
          </p>
        )}
        {paused !== undefined && (
          <p className={notes.note}>
            <VisibleText text={queuesText.pausedBy(paused, nowMs)} />
          </p>
        )}
        <LimitNotes subject={subject} onRequest={onRequest} />
      </td>
    </tr>
  );
}

/** The most important fact about a group. Limits of the queue and its limiters are not considered. */
function conditionOf(group: GroupStatus, { ordered }: GroupDefaults, nowMs: number): GroupCondition {
  const { head, paused, limits, use, leased, waiting } = group;
  if (head?.state === 'dead') return 'held by dead job';
  if (paused !== undefined) return 'paused';
  if ((use.heldUntilMs ?? 0) > nowMs || (waiting > 0 && (use.nextStartAtMs ?? 0) > nowMs)) return 'rate limited';
  if (!ordered && waiting > 0 && leased >= (limits.concurrency ?? Number.POSITIVE_INFINITY)) return 'at limit';
  if (leased > 0) return 'running';
  return waiting > 0 ? 'queued' : 'idle';
}
