import { type ReactNode, type RefObject, useRef, useState } from 'react';
import table from '../../components/data/table.module.css';
import { NewRowsNotice } from '../../components/feedback/new-rows-notice.js';
import { rowFocus } from '../../keyboard/row-focus.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { useStableRows } from '../../live/stable-rows.js';
import { useOpenJob } from '../job-detail/open-job.js';
import { LiveTableContainer } from '../live-table-container.js';
import type { ErrorGroup, GroupKind } from './error-group.js';
import { ErrorGroupRow, useGroupDialog } from './error-group-row.js';
import { errorGroupText as text } from './error-group-text.js';
import styles from './error-groups.module.css';

interface ErrorGroupTableProps<Group> {
  readonly groups: readonly Group[];
  readonly kind: GroupKind<Group>;
  /** Identifies the list and page. A frozen row order resets when it changes. */
  readonly listKey: string;
  readonly empty: ReactNode;
}

/** Jobs grouped by error. Its row order freezes during hover, and while a group is expanded. */
export function ErrorGroupTable<Group extends ErrorGroup>({
  groups,
  kind,
  listKey,
  empty,
}: ErrorGroupTableProps<Group>) {
  const container = useRef<HTMLDivElement>(null);
  const [hovered, setHovered] = useState(false);
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set());
  const fresh = causesFirst(groups);
  const { rows, newer, removed, resetOrder } = useStableRows(listKey, fresh, hovered || open.size > 0);
  // Forget expanded groups that are no longer shown. They could never be collapsed, so the list would stay frozen.
  const expanded = rows.filter(({ id }) => open.has(id));
  if (expanded.length < open.size) setOpen(new Set(expanded.map(({ id }) => id)));
  useGroupKeys(
    container,
    rows.map((row) => row.group),
    kind,
  );
  if (rows.length === 0) return <div className={table.frame}>{empty}</div>;
  const toggle = (fingerprint: string) => {
    const next = new Set(open);
    if (!next.delete(fingerprint)) next.add(fingerprint);
    setOpen(next);
  };
  return (
    <LiveTableContainer
      ref={container}
      onHover={setHovered}
      note={newer > 0 && <NewRowsNotice label={text.newer(newer)} onShow={resetOrder} />}
    >
      <table className={`${table.table} ${styles.groups}`} aria-label={text.title}>
        <GroupHead timeTitle={kind.timeTitle} />
        <tbody>
          {rows.map(({ id, group, nested }) => (
            <ErrorGroupRow
              key={id}
              group={group}
              nested={nested}
              kind={kind}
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
function causesFirst<Group extends ErrorGroup>(
  groups: readonly Group[],
): { id: string; group: Group; nested: boolean }[] {
  const causes = new Set(groups.filter(({ causedBy }) => causedBy === undefined).map(({ fingerprint }) => fingerprint));
  const rows = groups.map((group) => ({ id: group.fingerprint, group, nested: causes.has(group.causedBy ?? '') }));
  return rows
    .filter(({ nested }) => !nested)
    .flatMap((cause) => [cause, ...rows.filter(({ nested, group }) => nested && group.causedBy === cause.id)]);
}

function GroupHead({ timeTitle }: { readonly timeTitle: string }) {
  const { columns } = text;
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
        <th scope="col" className={styles.time}>
          {timeTitle}
        </th>
        <th scope="col" className={styles.actions}>
          <span className={styles.hidden}>{columns.actions}</span>
        </th>
      </tr>
    </thead>
  );
}

/** `j` and `k` move between error groups. `r` retries all jobs of the focused group. */
function useGroupKeys<Group extends ErrorGroup>(
  container: RefObject<HTMLDivElement | null>,
  groups: readonly Group[],
  kind: GroupKind<Group>,
): void {
  const rows = rowFocus(container);
  const { openId } = useOpenJob();
  const openDialog = useGroupDialog(kind);
  const retryCurrent = () => {
    const group = groups.find((known) => known.fingerprint === rows.current());
    if (group !== undefined) openDialog(group);
  };
  useShortcuts({
    j: () => rows.move(1),
    k: () => rows.move(-1),
    ...(openId === undefined ? { r: retryCurrent } : {}),
  });
}
