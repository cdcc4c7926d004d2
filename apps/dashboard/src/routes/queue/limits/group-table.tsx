import type { GroupDefaults, GroupsResponse } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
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
import { FailingJobNote } from '../../job-detail/failing-job.js';
import { groupJobsHref } from '../../jobs/filter-hrefs.js';
import { queuesText } from '../../queues/queues-text.js';
import styles from './groups.module.css';
import { LastJob } from './last-job.js';
import { LimitNotes, type SubjectProps } from './limit-notes.js';
import { groupSubject, holdOf } from './limit-subject.js';
import notes from './limits.module.css';
import { limitsText, groupsText as text } from './limits-text.js';

type GroupStatus = GroupsResponse['groups'][number];

const COLUMNS = ['group', 'waiting', 'running', 'oldest', 'state', 'actions'] as const;
const BUTTON = { requiredRole: 'operator', variant: 'quiet', size: 'small' } as const;

const COLOURS: Readonly<Record<GroupCondition, string | undefined>> = {
  'Held by dead job': styles.dead,
  Paused: styles.paused,
  'Held by failing job': styles.failing,
  'Rate limited': styles.limited,
  'At limit': styles.limited,
  Running: styles.busy,
  Queued: undefined,
  Idle: table.muted,
};

export interface GroupContext extends Pick<SubjectProps, 'onRequest'> {
  readonly queue: string;
  readonly defaults: GroupDefaults;
  /** The key that the operator has typed. */
  readonly typedKey?: string | undefined;
}

type RowProps = GroupContext & { readonly status: GroupStatus };

type GroupCondition =
  'Held by dead job' | 'Paused' | 'Held by failing job' | 'Rate limited' | 'At limit' | 'Running' | 'Queued' | 'Idle';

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
      <td className={classNames(styles.state, COLOURS[condition])}>{condition}</td>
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
      <ActionButton {...BUTTON} aria-label={change} onAction={() => onRequest({ kind: 'change', subject })}>
        <Icon name="limit" size={14} />
        {text.limit}
      </ActionButton>
      <ActionButton
        {...BUTTON}
        aria-label={toggle}
        onAction={() =>
          paused === undefined
            ? openDialog({ kind: 'pause', queue, group })
            : resume({ queue, group, expected: paused })
        }
      >
        <Icon name={paused === undefined ? 'pause' : 'play'} size={14} />
        {paused === undefined ? text.pause : text.resume}
      </ActionButton>
    </>
  );
}

/** Says who paused the group or changed its limits, what holds it, and whether a typed key has had a job. */
function NotesRow({ queue, defaults, typedKey, status, onRequest }: RowProps) {
  const nowMs = useServerNow();
  const { group, head, paused, override, failing } = status;
  const mayBeTypo = group === typedKey && head === undefined;
  const subject = groupSubject(queue, status, defaults);
  if (!mayBeTypo && head?.state !== 'dead' && (failing ?? paused ?? override ?? holdOf(subject, nowMs)) === undefined)
    return null;
  return (
    <tr className={styles.notes}>
      <td colSpan={COLUMNS.length}>
        {mayBeTypo && <LastJob queue={queue} group={group} />}
        {head?.state === 'dead' && (
          <p className={notes.note}>
            <Link href={`/jobs?job=${encodeURIComponent(head.id)}`}>{text.deadJob}</Link>
          </p>
        )}
        {failing !== undefined && <FailingJobNote job={failing} />}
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
  const { head, paused, limits, use, leased, waiting, failing } = group;
  if (head?.state === 'dead') return 'Held by dead job';
  if (paused !== undefined) return 'Paused';
  if (failing !== undefined) return 'Held by failing job';
  if ((use.heldUntilMs ?? 0) > nowMs || (waiting > 0 && (use.nextStartAtMs ?? 0) > nowMs)) return 'Rate limited';
  if (!ordered && waiting > 0 && leased >= (limits.concurrency ?? Number.POSITIVE_INFINITY)) return 'At limit';
  if (leased > 0) return 'Running';
  return waiting > 0 ? 'Queued' : 'Idle';
}
