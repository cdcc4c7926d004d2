import type { ActivityEntry } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { Link } from 'wouter';
import { activityQuery } from '../../api/activity.js';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { Age } from '../../components/text/relative-time.js';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { visibleName, visibleText } from '../../format/untrusted-text.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { filterSummary } from '../bulk/bulk-text.js';
import { flowHref } from '../flows/flow-href.js';
import { NextButton, PreviousButton } from '../pager.js';
import { usePagination, withLoadingState } from '../pagination.js';
import { queueHref } from '../queue/queue-href.js';
import { scheduleHref } from '../schedules/schedule-href.js';
import styles from './activity.module.css';
import { activityText } from './activity-text.js';

const { auditColumns: columns } = activityText;

/** The audit trail: who did what, when and why. Entries cannot be changed through the API. */
export function Audit() {
  const pagination = usePagination();
  const entries = useQuery(activityQuery(pagination.cursor, useRefresh(SLOW_REFRESH_MS)));
  const pages = withLoadingState(pagination, entries.isPlaceholderData);
  return (
    <section className={styles.section}>
      <h2>{activityText.audit}</h2>
      <QueryBoundary query={entries} loading={<Skeleton rows={6} label={activityText.loading} />}>
        {(response) => (
          <>
            <p className={styles.note}>{activityText.auditRetention(response.kept)}</p>
            <div className={table.frame}>
              {response.entries.length === 0 ? (
                <EmptyState title={activityText.noAudit}>{activityText.noAuditNote}</EmptyState>
              ) : (
                <AuditTable entries={response.entries} />
              )}
            </div>
            {(pages.number !== 1 || response.next !== undefined) && (
              <div className={styles.pager}>
                <PreviousButton pages={pages} label={activityText.previous} />
                <NextButton pages={pages} next={response.next} label={activityText.next} />
              </div>
            )}
          </>
        )}
      </QueryBoundary>
    </section>
  );
}

function AuditTable({ entries }: { readonly entries: readonly ActivityEntry[] }) {
  return (
    <table className={classNames(table.table, styles.table)} aria-label={activityText.audit}>
      <thead>
        <tr>
          <th scope="col" className={styles.when}>
            {columns.when}
          </th>
          <th scope="col" className={styles.by}>
            {columns.by}
          </th>
          <th scope="col" className={styles.action}>
            {columns.action}
          </th>
          <th scope="col">{columns.target}</th>
          <th scope="col" className={styles.outcome}>
            {columns.outcome}
          </th>
          <th scope="col" className={styles.why}>
            {columns.reason}
          </th>
        </tr>
      </thead>
      <tbody>
        {entries.map((entry) => (
          <tr key={entry.id}>
            <td className={styles.when}>
              <Age atMs={entry.atMs} /> {activityText.ago}
            </td>
            <td className={styles.by} title={visibleText(activityText.by(entry.actor, entry.role))}>
              <VisibleText text={entry.actor} />
            </td>
            <td className={styles.action}>{activityText.action(entry.act)}</td>
            <td className={styles.target}>
              {isAboutLimits(entry) ? <LimitTarget entry={entry} /> : <EntryTarget target={entry.target} />}
              {activityText.parameters(entry.target)}
            </td>
            <td className={classNames(styles.outcome, entry.status === 'failed' && styles.wrong)}>
              {visibleText(activityText.outcome(entry))}
            </td>
            <td className={classNames(styles.why, table.muted)}>
              {entry.reason !== undefined && <VisibleText text={entry.reason} />}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function isAboutLimits({ target, limits }: ActivityEntry): boolean {
  return limits !== undefined || target.group !== undefined || target.limiter !== undefined;
}

function LimitTarget({ entry }: { readonly entry: ActivityEntry }) {
  const { queue, group } = entry.target;
  const name = <TwoLineText text={activityText.limitTarget(entry)} />;
  return (
    <span className={styles.limits}>
      {queue === undefined ? name : <Link href={queueHref(queue, group)}>{name}</Link>}
      {entry.limits !== undefined && <span className={table.muted}>{activityText.override(entry.limits)}</span>}
    </span>
  );
}

function EntryTarget({ target }: Pick<ActivityEntry, 'target'>) {
  const { ids, idsCount, filter, errorLabel, queue, operation, schedule, flow, alert } = target;
  if (alert !== undefined) return <VisibleText text={alert} />;
  if (flow !== undefined) {
    return (
      <Link href={flowHref(flow)} className={styles.id}>
        <VisibleText text={flow} />
      </Link>
    );
  }
  if (queue !== undefined && schedule !== undefined) {
    return (
      <>
        <Link href={scheduleHref({ queue, key: schedule })} className={styles.id}>
          <VisibleText text={schedule} />
        </Link>{' '}
        {activityText.inQueue(visibleName(queue))}
      </>
    );
  }
  const [only] = ids ?? [];
  if (only !== undefined && (idsCount ?? ids?.length) === 1) {
    return (
      <>
        <Link href={`/jobs?job=${encodeURIComponent(only)}`} className={styles.id}>
          <VisibleText text={only} />
        </Link>
        {target.step !== undefined && ` · ${visibleText(target.step)}`}
        {target.message !== undefined && ` · ${visibleText(target.message)}`}
      </>
    );
  }
  const words = [
    ...(ids === undefined ? [] : [activityText.ids(idsCount ?? ids.length)]),
    ...(queue === undefined ? [] : [activityText.queue(visibleName(queue))]),
    ...(filter === undefined ? [] : [filterSummary(filter, errorLabel, target.exceptCount)]),
    ...(operation === undefined ? [] : [activityText.operation(visibleText(operation))]),
  ];
  return <span>{words.join(' · ')}</span>;
}
