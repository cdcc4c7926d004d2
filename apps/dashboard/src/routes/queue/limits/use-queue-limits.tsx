import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useSearch } from 'wouter';
import { groupsQuery, limitsQuery } from '../../../api/limits.js';
import { useFeature } from '../../../api/meta.js';
import { Icon } from '../../../components/icon.js';
import { QueryBoundary } from '../../../errors/query-boundary.js';
import { FAST_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import { ActionButton } from '../../actions/action-button.js';
import { paramOf } from '../../search-params.js';
import { GroupsPanel } from './groups-panel.js';
import { LimitDialog, type LimitRequest } from './limit-dialog.js';
import { defaultsSubject, isLimited, limiterSubjects, queueSubject } from './limit-subject.js';
import { LimitsPanel } from './limits-panel.js';
import { limitsText } from './limits-text.js';

/** The parts of a queue's page that concern limits. A queue without limits or groups gets only the button. */
export function useQueueLimits(queue: string): { readonly button: ReactNode; readonly panels: ReactNode } {
  const enabled = useFeature('limits');
  const search = useSearch();
  const filter = { queue, prefix: paramOf(search, 'q'), heldByDeadJob: paramOf(search, 'groups') === 'held' };
  const limits = useQuery({ ...limitsQuery(queue, useRefresh(FAST_REFRESH_MS)), enabled });
  const groups = useQuery({ ...groupsQuery(filter, useRefresh(SLOW_REFRESH_MS)), enabled });
  const [request, setRequest] = useState<LimitRequest>();
  // Once shown, the groups stay, so that the page does not jump whenever a fast queue is empty.
  const [hasGroups, setHasGroups] = useState(false);
  const isSearching = filter.prefix !== undefined || filter.heldByDeadJob;
  if (!hasGroups && (isSearching || groups.isError || groups.data?.groups.length)) setHasGroups(true);
  const status = limits.data;
  if (status === undefined) {
    return {
      button: null,
      panels: limits.isError && (
        <QueryBoundary query={limits} loading={null}>
          {() => null}
        </QueryBoundary>
      ),
    };
  }

  const own = queueSubject(queue, status);
  const defaults = defaultsSubject(queue, status);
  const showsGroups = hasGroups || isLimited(defaults);
  const subjects = [own, ...(showsGroups ? [defaults] : []), ...limiterSubjects(status)];
  const showsLimits = subjects.length > 1 || isLimited(own);
  return {
    button: !showsLimits && (
      <ActionButton requiredRole="operator" onAction={() => setRequest({ kind: 'change', subject: own })}>
        <Icon name="limit" size={14} />
        {limitsText.add}
      </ActionButton>
    ),
    panels: (
      <>
        {showsLimits && <LimitsPanel subjects={subjects} onRequest={setRequest} />}
        {showsGroups && (
          <GroupsPanel queue={queue} defaults={defaults.limits} filter={filter} query={groups} onRequest={setRequest} />
        )}
        {request !== undefined && <LimitDialog request={request} onClose={() => setRequest(undefined)} />}
      </>
    ),
  };
}
