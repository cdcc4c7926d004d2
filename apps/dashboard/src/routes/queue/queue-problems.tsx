import type { AttentionItem, QueueSummary } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { attentionQuery } from '../../api/attention.js';
import { deadGroupsQuery } from '../../api/dead-groups.js';
import { retryGroupsQuery } from '../../api/retry-groups.js';
import { isSameError } from '../../format/problem.js';
import { SEARCH_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { messageOf } from '../error-groups/error-group.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { formatJobsView } from '../jobs/jobs-view.js';
import { AttentionList } from '../overview/attention-list.js';
import type { Problem } from '../overview/problem-list.js';
import { queueText } from './queue-text.js';

/** More problems than this would push the recent jobs off the screen. */
const INITIAL_ROWS = 3;
/** The page has a banner for the pause, and a count of the dead jobs. */
const SHOWN_ELSEWHERE: readonly AttentionItem['kind'][] = ['pausedQueue', 'deadJobs'];

/** The jobs of the queue that have one error and one state. */
interface QueueError {
  readonly state: 'retrying' | 'dead';
  readonly fingerprint: string;
  readonly errorClass: string;
  readonly message: string;
  readonly count: number;
  readonly isPartial?: boolean;
  readonly lastDeadAtMs?: number;
}

/** The queue's problems, followed by the errors that raise none: those of retrying jobs and of earlier deaths. */
export function QueueProblems({ queue }: { readonly queue: QueueSummary }) {
  const { data, isError } = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS), queue.name));
  const items = data?.items.filter(({ kind }) => !SHOWN_ELSEWHERE.includes(kind)) ?? [];
  const others = useErrors(queue)
    .filter((error) => !items.some((item) => covers(item, error)))
    .map((error) => problemOf(error, queue.name));
  // "Nothing needs attention" would contradict the banner.
  if (queue.paused !== undefined && items.length === 0 && others.length === 0 && !isError) return null;
  const response = data && { ...data, items, total: items.length };
  return <AttentionList response={response} failed={isError} others={others} initialRows={INITIAL_ROWS} />;
}

function useErrors({ name: queue, counts, retrying }: QueueSummary): QueueError[] {
  const refresh = useRefresh(SEARCH_REFRESH_MS);
  const retries = useQuery({ ...retryGroupsQuery({ queue }, refresh), enabled: retrying > 0 }).data;
  const deaths = useQuery({ ...deadGroupsQuery({ queue }, undefined, refresh), enabled: counts.dead > 0 }).data;
  // A disabled query keeps its last response.
  const retryGroups = (retrying > 0 && retries?.groups) || [];
  const deadGroups = (counts.dead > 0 && deaths?.groups) || [];
  const isPartial = retries?.next !== undefined;
  return [
    ...retryGroups.map((group) => ({
      ...group,
      state: 'retrying' as const,
      message: group.example.message,
      isPartial,
    })),
    ...deadGroups
      .toSorted((one, other) => other.lastDeadAtMs - one.lastDeadAtMs)
      .map((group) => ({ ...group, state: 'dead' as const, message: messageOf(group).message })),
  ];
}

/** A report of deaths does not count the jobs that are still retrying. */
function covers(item: AttentionItem, error: QueueError): boolean {
  const isOfDeaths = (item.kind === 'firingAlert' ? item.alertKind : item.kind) === 'newError';
  return isSameError(item.summary?.error, error) && !(isOfDeaths && error.state === 'retrying');
}

function problemOf(error: QueueError, queue: string): Problem {
  const { state, fingerprint, errorClass, message, count, isPartial = false } = error;
  return {
    id: fingerprint,
    kind: 'recentError',
    text: message,
    summary: { error: { class: errorClass, message }, impact: queueText.errorImpact(count, state, isPartial) },
    lastAtMs: error.lastDeadAtMs,
    path: `/jobs${formatJobsView({ state, queue, q: token('cause', fingerprint) })}`,
  };
}
