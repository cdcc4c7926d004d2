import { InvalidArgumentError } from '../../errors.js';
import type { JobId, Payload } from '../../job.js';
import type { ActionOrigin } from '../../job-selection.js';
import type { PauseOptions } from '../../job-store.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { checkedActor, checkedMs, checkInteger, checkText } from './calls.js';
import { invalidArgument } from './subject.js';
import { payloadProblem } from './text.js';

/** Validation of the arguments of operator actions. Selections are validated in selections.ts. */

export function checkedPriority(priority: number): number {
  checkInteger('priority', priority, 0, LIMITS.priorityMax);
  return priority;
}

export function checkedRunAt(runAtMs: number): number {
  return checkedMs('runAtMs', runAtMs, 0, LIMITS.runAtMsMax);
}

/** Validates the destination queue of a transfer. */
export function checkedTarget(queue: string): string {
  checkText('queue', queue, LIMITS.queueNameBytesMax);
  return queue;
}

export interface CheckedClone {
  readonly id: JobId;
  readonly by: ActionOrigin;
  readonly payload?: Payload;
}

export function checkedClone(id: JobId, by: ActionOrigin, payload: Payload | undefined): CheckedClone {
  if (typeof id !== 'string') throw new InvalidArgumentError('id', id, 'a job id');
  const problem = payload === undefined ? undefined : payloadProblem(payload);
  if (problem !== undefined) throw invalidArgument('clone.payload', problem);
  // Copy the bytes: the store reads them later, when the caller may have modified or transferred the buffer.
  const own = payload instanceof Uint8Array ? new Uint8Array(payload) : payload;
  return { id, by: checkedActor(by), ...(own === undefined ? {} : { payload: own }) };
}

export interface CheckedPause {
  readonly queue: string;
  readonly by: ActionOrigin;
  readonly forMs?: number;
}

export function checkedPause(queue: string, by: ActionOrigin, options: PauseOptions = {}): CheckedPause {
  checkText('queue', queue, LIMITS.queueNameBytesMax);
  const { forMs } = options;
  const end = forMs === undefined ? {} : { forMs: checkedMs('pause.forMs', forMs, 1, LIMITS.delayMsMax) };
  return { queue, by: checkedActor(by), ...end };
}
