import type { Enqueued } from '@holdfast/contract';
import type { KeyRow } from '../rows/enqueue-rows.js';
import { keyName } from './dedupe-plan.js';
import type { CheckedJob } from './new-jobs.js';

export interface EnqueueRequest {
  readonly id: string;
  readonly fingerprint: string;
}

/** One call of `enqueue`. The rows of its jobs have their queue ids. */
export interface EnqueueCall {
  readonly jobs: readonly CheckedJob[];
  readonly request: EnqueueRequest | undefined;
  /** The dedupe keys of the jobs, by `keyName`. */
  readonly keys: ReadonlyMap<string, KeyRow>;
}

/** What became of a call in a group. A `deferred` call stored nothing, because it needs a lock that is taken. */
export type CallOutcome = Enqueued[] | Error | 'deferred';

const NO_KEYS: EnqueueCall['keys'] = new Map();

export function enqueueCall(
  jobs: readonly CheckedJob[],
  queueIds: ReadonlyMap<string, number>,
  request: EnqueueRequest | undefined,
): EnqueueCall {
  let keys: Map<string, KeyRow> | undefined;
  for (const { queue, row } of jobs) {
    row.queue_id = queueIds.get(queue) ?? 0;
    if (row.dedupe_key === null) continue;
    keys ??= new Map();
    keys.set(keyName(row.queue_id, row.dedupe_key), { queue_id: row.queue_id, key: row.dedupe_key });
  }
  return { jobs, request, keys: keys ?? NO_KEYS };
}

/** The call's request id and dedupe keys in one namespace. Calls that share a name must run in order. */
export function namesOf({ request, keys }: EnqueueCall): string[] {
  const names = keys.size === 0 ? [] : [...keys.keys()];
  if (request !== undefined) names.push(requestName(request.id));
  return names;
}

export function sizeOf(call: EnqueueCall) {
  return { rows: call.jobs.length, bytes: bytesOf(call.jobs), names: namesOf(call) };
}

export function bytesOf(jobs: readonly CheckedJob[]): number {
  return jobs.reduce(
    (sum, { row }) => sum + row.payload_size + (row.headers?.length ?? 0) + (row.meta?.length ?? 0),
    0,
  );
}

/** Cannot equal a `keyName`, which starts with a bracket. */
export function requestName(id: string): string {
  return `request ${id}`;
}
