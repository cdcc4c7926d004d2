import type { GroupStatus, GroupsResponse } from '@holdfast/contract';
import type { UseQueryResult } from '@tanstack/react-query';
import { useState } from 'react';
import { useLocation, useSearch } from 'wouter';
import type { GroupsFilter } from '../../../api/limits.js';
import { SelectField } from '../../../components/controls/field.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { useStableRows } from '../../../live/stable-rows.js';
import { SearchField } from '../../search-field.js';
import { withParams } from '../../search-params.js';
import { Panel, useFirstRows } from '../panel.js';
import { type GroupContext, GroupTable } from './group-table.js';
import styles from './groups.module.css';
import { groupsText as text } from './limits-text.js';

interface GroupsPanelProps extends GroupContext {
  readonly filter: GroupsFilter;
  readonly query: UseQueryResult<GroupsResponse>;
}

export function GroupsPanel({ filter, query, ...context }: GroupsPanelProps) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const { ordered, onDead } = context.defaults;
  return (
    <Panel title={text.title} note={text.note(query.data?.groups.length ?? 0, query.data?.total)}>
      <div className={styles.filters}>
        <SearchField text={filter.prefix} label={text.search} placeholder={text.search} />
        {(filter.heldByDeadJob || (ordered && onDead !== 'continue')) && (
          <SelectField
            label={text.show}
            value={filter.heldByDeadJob ? 'held' : ''}
            onChange={({ target }) => navigate(`${path}${withParams(search, { groups: target.value })}`)}
          >
            <option value="">{text.all}</option>
            <option value="held">{text.held}</option>
          </SelectField>
        )}
      </div>
      <QueryBoundary query={query} loading={<Skeleton rows={3} label={text.loading} />}>
        {({ groups }) => <GroupList groups={groups} filter={filter} isStale={query.isPlaceholderData} {...context} />}
      </QueryBoundary>
    </Panel>
  );
}

interface GroupListProps extends GroupContext {
  readonly groups: readonly GroupStatus[];
  readonly filter: GroupsFilter;
  /** Whether `groups` still belong to the previous filter. */
  readonly isStale: boolean;
}

/** Rows keep their order under the pointer, so that a click cannot hit another group's button. */
function GroupList({ groups, filter, isStale, ...context }: GroupListProps) {
  const [isHovered, setHovered] = useState(false);
  const fresh = groups.map((status) => ({ ...status, id: status.group }));
  const stable = useStableRows(JSON.stringify([filter, isStale]), fresh, isHovered);
  const { rows, more } = useFirstRows(stable.rows);
  const isFiltered = filter.prefix !== undefined || filter.heldByDeadJob;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only tracks hovering.
    <div onMouseEnter={() => setHovered(true)} onMouseLeave={() => setHovered(false)}>
      {rows.length === 0 ? (
        <p className={styles.empty}>{isFiltered ? text.noMatch : text.empty}</p>
      ) : (
        <GroupTable groups={rows} {...context} />
      )}
      {more}
    </div>
  );
}
