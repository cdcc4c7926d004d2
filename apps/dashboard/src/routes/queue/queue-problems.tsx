import type { AttentionItem, QueueStatisticsResponse, QueueSummary, RecentError } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { attentionQuery } from '../../api/attention.js';
import { queueStatisticsQuery } from '../../api/queue-statistics.js';
import { isSameError } from '../../format/problem.js';
import { SEARCH_REFRESH_MS, SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { AttentionList } from '../overview/attention-list.js';
import type { Problem } from '../overview/problem-list.js';
import { withParams } from '../search-params.js';
import { queueText } from './queue-text.js';

/** More problems than this would push the recent jobs off the screen. */
const INITIAL_ROWS = 3;
/** The server samples this many jobs of each state. */
const SAMPLE_MAX = 200;
/** The page has a banner for the pause, and a count of the dead jobs. */
const SHOWN_ELSEWHERE: readonly AttentionItem['kind'][] = ['pausedQueue', 'deadJobs'];

/** The queue's problems, followed by the errors that raise none: those of retrying jobs and of earlier deaths. */
export function QueueProblems({ queue }: { readonly queue: QueueSummary }) {
  const { data, isError } = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS), queue.name));
  const statistics = useQuery(queueStatisticsQuery(queue.name, useRefresh(SEARCH_REFRESH_MS))).data;
  const items = data?.items.filter(({ kind }) => !SHOWN_ELSEWHERE.includes(kind)) ?? [];
  const others = statistics?.errors
    .filter((error) => !items.some(({ summary }) => isSameError(summary?.error, error)))
    .map((error) => problemOf(error, statistics));
  // "Nothing needs attention" would contradict the banner.
  if (queue.paused !== undefined && items.length === 0 && !others?.length && !isError) return null;
  const response = data && { ...data, items, total: items.length };
  return <AttentionList response={response} failed={isError} others={others ?? []} initialRows={INITIAL_ROWS} />;
}

function problemOf(error: RecentError, { queue, sample }: QueueStatisticsResponse): Problem {
  const { errorClass, message, dead, retrying, jobId } = error;
  const isPartial = (dead > 0 && sample.dead >= SAMPLE_MAX) || (retrying > 0 && sample.retrying >= SAMPLE_MAX);
  // No filter selects exactly the jobs of a sampled error, so the link leads to the groups, each of which has one.
  const path =
    dead > retrying
      ? `/dead${withParams('', { queue, job: jobId })}`
      : `/jobs${withParams('', { queue, state: 'retrying', view: 'errors', job: jobId })}`;
  return {
    id: jobId,
    kind: 'recentError',
    text: message,
    summary: { error: { class: errorClass, message }, impact: queueText.errorImpact(error, isPartial) },
    lastAtMs: error.atMs,
    path,
  };
}
