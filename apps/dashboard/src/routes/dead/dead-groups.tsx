import type { DeadGroup, DeadGroupsResponse, ShownDeadGroup } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { type RefObject, useRef, useState } from 'react';
import { type DeadGroupsFilter, deadGroupsQuery } from '../../api/dead-groups.js';
import { PAGE_ROWS } from '../../api/jobs.js';
import table from '../../components/data/table.module.css';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { NewRowsNotice } from '../../components/feedback/new-rows-notice.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { rowFocus } from '../../keyboard/row-focus.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { useStableRows } from '../../live/stable-rows.js';
import { useOpenJob } from '../job-detail/open-job.js';
import { LiveTableContainer } from '../live-table-container.js';
import { Pager, pagerText } from '../pager.js';
import { type Pagination, usePagination, withLoadingState } from '../pagination.js';
import { DeadGroupRow, useRedriveGroup } from './dead-group-row.js';
import styles from './dead-groups.module.css';
import { deadText } from './dead-text.js';
import { NoDeadJobs } from './empty-states.js';

const { columns } = deadText;

export interface DeadFilter {
  readonly queue: string | undefined;
  readonly text: string | undefined;
}

export function groupsFilter({ queue, text }: DeadFilter): DeadGroupsFilter {
  return { ...(queue === undefined ? {} : { queue }), ...(text === undefined ? {} : { text }) };
}

/** Dead jobs grouped by error. An outage usually produces many dead jobs but only a few distinct errors. */
export function DeadGroups({ queue, text }: DeadFilter) {
  const pagination = usePagination();
  const filter = groupsFilter({ queue, text });
  const groups = useQuery(deadGroupsQuery(filter, pagination.cursor, useRefresh(SLOW_REFRESH_MS)));
  const pages = withLoadingState(pagination, groups.isPlaceholderData);
  return (
    <QueryBoundary
      key={JSON.stringify(filter)}
      query={groups}
      loading={<Skeleton rows={8} label={deadText.groupsLoading} />}
    >
      {(response) => (
        <>
          <GroupTable response={response} pages={pages} queue={queue} text={text} />
          {(response.next !== undefined || pages.cursor !== undefined) && (
            <Pager
              pages={pages}
              rows={response.groups.length}
              pageRows={PAGE_ROWS}
              next={response.next}
              total={response.total}
            />
          )}
        </>
      )}
    </QueryBoundary>
  );
}

interface GroupTableProps {
  readonly response: DeadGroupsResponse;
  readonly pages: Pagination;
  readonly queue: string | undefined;
  readonly text: string | undefined;
}

function GroupTable({ response, pages, queue, text }: GroupTableProps) {
  const container = useRef<HTMLDivElement>(null);
  const [hovered, setHovered] = useState(false);
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set());
  const fresh = causesFirst(response.groups);
  const listKey = JSON.stringify([queue, text !== undefined, pages.cursor, pages.isLoading]);
  const { rows, newer, removed, resetOrder } = useStableRows(listKey, fresh, hovered || open.size > 0);
  // Forget expanded groups that are no longer shown. They could never be collapsed, so the list would stay frozen.
  const expanded = rows.filter(({ id }) => open.has(id));
  if (expanded.length < open.size) setOpen(new Set(expanded.map(({ id }) => id)));
  useGroupKeys(
    container,
    rows.map((row) => row.group),
    queue,
  );
  if (rows.length === 0) {
    return (
      <div className={table.frame}>
        {pages.cursor === undefined ? <NoDeadJobs queue={queue} /> : <EmptyState title={pagerText.emptyPage} />}
      </div>
    );
  }
  const toggle = (fingerprint: string) => {
    const next = new Set(open);
    if (!next.delete(fingerprint)) next.add(fingerprint);
    setOpen(next);
  };
  return (
    <LiveTableContainer
      ref={container}
      onHover={setHovered}
      note={newer > 0 && <NewRowsNotice label={deadText.newer(newer)} onShow={resetOrder} />}
    >
      <table className={`${table.table} ${styles.groups}`} aria-label={deadText.groups}>
        <GroupHead />
        <tbody>
          {rows.map(({ id, group, nested }) => (
            <DeadGroupRow
              key={id}
              group={group}
              nested={nested}
              queue={queue}
              removed={removed.has(id)}
              open={open.has(id)}
              onToggle={() => toggle(id)}
            />
          ))}
        </tbody>
      </table>
    </LiveTableContainer>
  );
}

/** Moves each group of dependants below its cause, if that is on this page. */
function causesFirst(groups: readonly ShownDeadGroup[]): { id: string; group: ShownDeadGroup; nested: boolean }[] {
  const causes = new Set(groups.filter(({ causedBy }) => causedBy === undefined).map(({ fingerprint }) => fingerprint));
  const rows = groups.map((group) => ({ id: group.fingerprint, group, nested: causes.has(group.causedBy ?? '') }));
  return rows
    .filter(({ nested }) => !nested)
    .flatMap((cause) => [cause, ...rows.filter(({ nested, group }) => nested && group.causedBy === cause.id)]);
}

function GroupHead() {
  return (
    <thead>
      <tr>
        <th scope="col" className={styles.count}>
          {columns.count}
        </th>
        <th scope="col">{columns.error}</th>
        <th scope="col" className={styles.queues}>
          {columns.queues}
        </th>
        <th scope="col" className={styles.last}>
          {columns.last}
        </th>
        <th scope="col" className={styles.actions}>
          <span className={styles.hidden}>{columns.actions}</span>
        </th>
      </tr>
    </thead>
  );
}

/** `j` and `k` move between error groups. `r` retries all jobs of the focused group. */
function useGroupKeys(
  container: RefObject<HTMLDivElement | null>,
  groups: readonly DeadGroup[],
  queue: string | undefined,
): void {
  const rows = rowFocus(container);
  const { openId } = useOpenJob();
  const redriveGroup = useRedriveGroup(queue);
  const redriveCurrent = () => {
    const group = groups.find((known) => known.fingerprint === rows.current());
    if (group !== undefined) redriveGroup(group);
  };
  useShortcuts({
    j: () => rows.move(1),
    k: () => rows.move(-1),
    ...(openId === undefined ? { r: redriveCurrent } : {}),
  });
}
