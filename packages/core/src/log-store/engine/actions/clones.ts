import type { ActionOrigin, Payload } from '@holdfast/contract';
import { metaOfClone } from '@holdfast/contract/internal';
import { parseId } from '../../identity.js';
import { NONE } from '../../state/jobs/job-columns.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { actionBytes } from '../../state/records/action-records.js';
import { encodeCloneOrigin } from '../../state/records/enqueue-options.js';
import type { Commits } from '../commit/commits.js';
import type { Applied, CloneResult, Done, EngineClone, EngineJob } from '../engine-calls.js';
import { readRejection } from '../engine-failure.js';
import { inColumns } from '../enqueue/engine-jobs.js';
import type { Enqueues } from '../enqueue/enqueues.js';
import { type Payloads, payloadIn } from '../payloads/payloads.js';

export interface CloneParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly payloads: Payloads;
  readonly enqueues: Enqueues;
  readonly storeTag: string;
}

/** Enqueues a copy of a stored job and completes when it is durable. An unreadable payload fails only this call. */
export function cloneJob(
  parts: CloneParts,
  { id, payload, by }: EngineClone,
  done: Done<CloneResult>,
  applied?: Applied<CloneResult>,
): void {
  const { table, commits, enqueues, storeTag } = parts;
  const number = parseId(storeTag, id);
  const slot = number === undefined ? NONE : table.ids.find(number);
  if (number === undefined || slot === NONE) {
    commits.completeWhenWritten({
      finish: (error) => done(error, error === undefined ? { id: undefined } : undefined),
    });
    return;
  }
  let job: EngineJob;
  try {
    job = copyOf(parts, slot, number, payload, by);
  } catch (error) {
    const rejected = readRejection(error, `job ${id}`);
    commits.completeWhenWritten({ finish: (failure) => done(failure ?? rejected, undefined) });
    return;
  }
  enqueues.enqueue(
    inColumns([job]),
    (error, result) => done(error, result === undefined ? undefined : { id: result.firstId }),
    ({ firstId }) => applied?.({ id: firstId }),
  );
}

function copyOf(
  { table, payloads }: CloneParts,
  slot: number,
  number: number,
  payload: Payload | undefined,
  by: ActionOrigin,
): EngineJob {
  const { queue, name, maxAttempts, backoff, levels } = table.shapeOf(slot);
  const shape = { queue, name, maxAttempts, backoff, levels, priority: table.columns.priority[slot]! };
  const cloneOrigin = encodeCloneOrigin(number, actionBytes(by.actor, by.reason));
  const { noticeTag: _, meta: original, ...others } = payloads.extrasOf(slot) ?? {};
  const meta = metaOfClone(original);
  const inherited = { ...others, ...(meta && { meta }) };
  const extras = Object.keys(inherited).length === 0 ? undefined : inherited;
  const group = table.groups.keyOfJob(slot);
  const cost = table.columns.costOf(slot);
  return { shape, payload: payload ?? payloadIn(payloads.of(slot)), extras, group, cost, cloneOrigin };
}
