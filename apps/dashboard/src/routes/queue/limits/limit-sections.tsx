import type { JobRow, QueueLimitStatus } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useSearch } from 'wouter';
import { type GroupsFilter, groupsQuery, limitsQuery } from '../../../api/limit-queries.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { FAST_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { useOpenDialog } from '../../actions/dialog-host.js';
import { paramOf } from '../../search-params.js';
import { revealSection, Section } from '../section.js';
import { GroupsPanel, type GroupsPanelProps } from './groups-panel.js';
import { LimitDialog, type LimitRequest } from './limit-dialog.js';
import { defaultsSubject, isLimited, limiterSubjects, queueSubject } from './limit-subject.js';
import { LimitsPanel } from './limits-panel.js';
import { groupsText, limitsText } from './limits-text.js';

const REDACTED = '[redacted]';
const HELD_BY = new Map<string | undefined, GroupsFilter['heldBy']>([
  ['held', 'dead'],
  ['failing', 'failing'],
]);

interface LimitSectionsProps {
  readonly queue: string;
  readonly recentJobs: readonly Pick<JobRow, 'group'>[];
}

/** Every queue has both sections, because a group can be paused or limited before it has a job. */
export function LimitSections({ queue, recentJobs }: LimitSectionsProps) {
  const search = useSearch();
  const filter = { queue, prefix: paramOf(search, 'q'), heldBy: HELD_BY.get(paramOf(search, 'groups')) };
  const limits = useQuery(limitsQuery(queue, useRefresh(FAST_REFRESH_MS)));
  const groups = useQuery(groupsQuery(filter, useRefresh(SLOW_REFRESH_MS)));
  const recentKeys = [...new Set(recentJobs.flatMap(({ group = REDACTED }) => (group === REDACTED ? [] : group)))];
  // The first responses decide whether the sections start open.
  const [hasLoaded, setHasLoaded] = useState(false);
  if (!hasLoaded && !groups.isPending) setHasLoaded(true);
  if (!hasLoaded) return null;
  return (
    <QueryBoundary query={limits} loading={null}>
      {(status) => <Sections status={status} filter={filter} query={groups} recentKeys={recentKeys.sort()} />}
    </QueryBoundary>
  );
}

interface SectionsProps extends Pick<GroupsPanelProps, 'filter' | 'query' | 'recentKeys'> {
  readonly status: QueueLimitStatus;
}

function Sections({ status, ...groups }: SectionsProps) {
  const { filter, query, recentKeys } = groups;
  const { queue } = filter;
  const openDialog = useOpenDialog();
  const onRequest = (request: LimitRequest) => openDialog((close) => <LimitDialog request={request} onClose={close} />);
  const isSearching = filter.prefix !== undefined || filter.heldBy !== undefined;
  const linked = paramOf(useSearch(), 'section') ?? (isSearching ? 'groups' : undefined);
  useEffect(() => {
    if (linked === 'groups' || linked === 'limits') revealSection(linked);
  }, [linked]);
  const defaults = defaultsSubject(queue, status);
  const subjects = [queueSubject(queue, status), defaults, ...limiterSubjects(status)];
  const hasGroups = isLimited(defaults) || recentKeys.length > 0 || Boolean(query.data?.groups.length);
  const limited = subjects.filter(isLimited);
  return (
    <>
      <Section
        id="groups"
        title={groupsText.title}
        note={query.data && !isSearching ? groupsText.summary(query.data.groups) : undefined}
        startsOpen={hasGroups || query.isError}
      >
        <GroupsPanel {...groups} queue={queue} defaults={defaults.limits} onRequest={onRequest} />
      </Section>
      <Section
        id="limits"
        title={limitsText.title}
        note={<VisibleText text={limitsText.summary(limited)} />}
        // The summary has the declared limits, but not who has changed them or what holds the jobs back.
        startsOpen={limited.some(({ override, use }) => override ?? use?.heldUntilMs)}
      >
        <LimitsPanel subjects={subjects} onRequest={onRequest} />
      </Section>
    </>
  );
}
