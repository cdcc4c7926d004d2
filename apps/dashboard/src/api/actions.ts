import type {
  ClearHoldBody,
  CloneBody,
  CloneResponse,
  ErasuresBody,
  ErasuresResponse,
  JobActionResponse,
  JobChangeBody,
  LimitActionResponse,
  QueuePauseBody,
  QueuePauseResponse,
  QueueResumeBody,
  QueueResumeResponse,
} from '@holdfast/contract';
import { notifyManager, type QueryClient, useMutation, useQueryClient } from '@tanstack/react-query';
import { resetRowOrder } from '../live/row-order-reset.js';
import { postJson } from './http.js';

/** Actions change neither the user's role (`meta`) nor a bulk plan, which is a snapshot. */
const UNAFFECTED_QUERIES = ['meta', 'plan'];

/** The actions on a single job, as the API names them. */
export type JobActionKind = 'redrive' | 'runNow' | 'reschedule' | 'cancel' | 'remove' | 'reprioritise' | 'transfer';

export interface JobActionVariables extends JobChangeBody {
  readonly id: string;
  readonly action: JobActionKind;
  readonly runAtMs?: number;
  readonly priority?: number;
  /** The destination queue of a transfer. */
  readonly queue?: string;
  readonly allowNewQueue?: boolean;
}

/** Applies an action to one job, then refetches the job lists and counts. */
export function useJobAction() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, action, ...body }: JobActionVariables) =>
      postJson<JobActionResponse>(['jobs', id, 'actions', action], body),
    onSettled: () => invalidateAfterAction(client),
  });
}

export function useClone() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, ...body }: CloneBody & { readonly id: string }) =>
      postJson<CloneResponse>(['jobs', id, 'actions', 'clone'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}

export function useErase() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: ErasuresBody) => postJson<ErasuresResponse>(['erasures'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}

/** With a `group`, the action applies to that group of the queue. */
type OrGroup<Body> = Body & { readonly group?: string | undefined };

export function usePauseQueue() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: OrGroup<QueuePauseBody>) =>
      postJson<QueuePauseResponse>([body.group === undefined ? 'queues' : 'groups', 'pause'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}

export function useResumeQueue() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: OrGroup<QueueResumeBody>) =>
      postJson<QueueResumeResponse>([body.group === undefined ? 'queues' : 'groups', 'resume'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}

export function useClearHold() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: ClearHoldBody) => postJson<LimitActionResponse>(['limits', 'clearHold'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}

/**
 * Refetches every query that an action may have changed, then re-sorts frozen lists. Does not wait for the refetch, so
 * that the result of the action can be shown at once.
 */
export function invalidateAfterAction(client: QueryClient): void {
  const lists = client.invalidateQueries({
    predicate: ({ queryKey }) => !UNAFFECTED_QUERIES.includes(String(queryKey[0])),
  });
  // Scheduled after observers have received the new data. Any earlier, a list would freeze its old rows again.
  void lists.then(() => notifyManager.schedule(resetRowOrder));
}
