import type { GroupsResponse } from '@holdfast/contract';
import type { UseQueryResult } from '@tanstack/react-query';
import { useState } from 'react';
import { Link, useLocation, useSearch } from 'wouter';
import type { GroupsFilter } from '../../../api/limit-queries.js';
import { SelectField } from '../../../components/controls/field.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { useStableRows } from '../../../live/stable-rows.js';
import { SearchField } from '../../search-field.js';
import { withParams } from '../../search-params.js';
import { useFirstRows } from '../panel.js';
import { SectionBody } from '../section.js';
import { type GroupContext, GroupTable } from './group-table.js';
import styles from './groups.module.css';
import { groupsText as text } from './limits-text.js';

const RECENT_KEYS_MAX = 6;

export interface GroupsPanelProps extends GroupContext {
  readonly filter: GroupsFilter;
  readonly query: UseQueryResult<GroupsResponse>;
  /** The groups of the newest jobs. A group whose jobs finish quickly is seldom in the list. */
  readonly recentKeys: readonly string[];
}

export function GroupsPanel({ filter, query, recentKeys, ...context }: GroupsPanelProps) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const { ordered, onDead } = context.defaults;
  const typed = filter.prefix?.trim().toLowerCase() ?? '';
  const listed = new Set([filter.prefix, ...(query.data?.groups.map(({ group }) => group) ?? [])]);
  const offered = recentKeys.filter((key) => !listed.has(key) && key.toLowerCase().startsWith(typed));
  return (
    <SectionBody note={text.note(query.data?.groups.length ?? 0, query.data?.total)}>
      <div className={styles.filters}>
        <SearchField text={filter.prefix} label={text.search} placeholder={text.search} />
        {(filter.heldBy !== undefined || ordered) && (
          <SelectField
            label={text.show}
            value={filter.heldBy === 'dead' ? 'held' : (filter.heldBy ?? '')}
            onChange={({ target }) => navigate(`${path}${withParams(search, { groups: target.value })}`)}
          >
            <option value="">{text.all}</option>
            {(filter.heldBy === 'dead' || onDead !== 'continue') && <option value="held">{text.held}</option>}
            <option value="failing">{text.failing}</option>
          </SelectField>
        )}
        {offered.length > 0 && (
          <p className={styles.recent}>
            {text.recent}
            {offered.slice(0, RECENT_KEYS_MAX).map((key) => (
              <Link key={key} href={`${path}${withParams(search, { q: key, groups: undefined })}`}>
                <VisibleText text={key} />
              </Link>
            ))}
          </p>
        )}
      </div>
      <QueryBoundary query={query} loading={<Skeleton rows={3} label={text.loading} />}>
        {(response) => <GroupList response={response} filter={filter} isStale={query.isPlaceholderData} {...context} />}
      </QueryBoundary>
    </SectionBody>
  );
}

interface GroupListProps extends GroupContext {
  readonly response: GroupsResponse;
  readonly filter: GroupsFilter;
  /** Whether the response still belongs to the previous filter. */
  readonly isStale: boolean;
}

/** Rows keep their order under the pointer, so that a click cannot hit another group's button. */
function GroupList({ response: { groups, exact }, filter, isStale, ...context }: GroupListProps) {
  const [isHovered, setHovered] = useState(false);
  const listed = exact === undefined ? groups : [exact, ...groups.filter(({ group }) => group !== exact.group)];
  const fresh = listed.map((status) => ({ ...status, id: status.group }));
  const stable = useStableRows(JSON.stringify([filter, isStale]), fresh, isHovered);
  const { rows, more } = useFirstRows(stable.rows);
  // A search returns the typed key itself, unless redaction hides it.
  const isHidden = filter.prefix !== undefined && !isStale;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only tracks hovering.
    <div onMouseEnter={() => setHovered(true)} onMouseLeave={() => setHovered(false)}>
      {rows.length === 0 ? (
        <p className={styles.empty}>{filter.heldBy ? text.noMatch : isHidden ? text.hidden : text.empty}</p>
      ) : (
        <GroupTable groups={rows} typedKey={exact?.group} {...context} />
      )}
      {more}
    </div>
  );
}
