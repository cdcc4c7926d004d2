import { randomUUID } from 'node:crypto';
import type { JobId, JobStore, Payload } from '@holdfast/contract';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog, StoredEntry } from '../audit/activity-log.js';
import { requestKey } from '../audit/request-key.js';
import { OperatorError } from '../operator-error.js';

export interface CloneRequest {
  readonly id: JobId;
  /** Default: the payload of the original job. */
  readonly payload?: string;
  readonly requestId?: string;
}

/**
 * Clones a job at most once per request. `JobStore.clone` is not idempotent, so the activity entry, which is keyed by
 * the request, records whether a copy already exists.
 */
export class JobCloner {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;
  /** Clones in progress in this process. A repeated request waits for the same result. */
  readonly #inProgress = new Map<string, Promise<JobId | undefined>>();

  constructor(store: JobStore, activity: ActivityLog) {
    this.#store = store;
    this.#activity = activity;
  }

  /**
   * @param payload That of the request, in its stored form.
   * @returns the id of the copy, or `undefined` if the job does not exist
   */
  copy(request: CloneRequest, payload: Payload | undefined, by: ActingPerson): Promise<JobId | undefined> {
    const key = keyOf(request, by);
    const inProgress =
      this.#inProgress.get(key) ?? this.#copy(request.id, payload, by, key).finally(() => this.#inProgress.delete(key));
    this.#inProgress.set(key, inProgress);
    return inProgress;
  }

  async #copy(id: JobId, payload: Payload | undefined, by: ActingPerson, key: string): Promise<JobId | undefined> {
    const { begun, before } = await this.#activity.beginOnce(by, 'clone', { ids: [id] }, key);
    if (before?.cloned !== undefined) return before.cloned;
    if (before !== undefined && mayHaveCopied(before)) throw unfinished();
    const changes = payload === undefined ? {} : { payload };
    const copy = await this.#activity.execute(
      begun,
      () => this.#store.clone(id, actionOrigin(by), changes),
      (created) => (created === undefined ? {} : { cloned: created.id }),
    );
    return copy?.id;
  }
}

/** The key includes the payload and the reason, so that a corrected submission counts as a new request. */
function keyOf({ id, payload, requestId }: CloneRequest, { actor, reason }: ActingPerson): string {
  const requested = JSON.stringify({ id, payload, reason });
  return requestId === undefined ? randomUUID() : requestKey(actor, requestId, 'clone', requested);
}

function mayHaveCopied({ status, uncertain }: StoredEntry): boolean {
  return status === 'begun' || uncertain === true;
}

function unfinished(): OperatorError {
  const detail =
    'An earlier request with this requestId has no recorded outcome. It is still running on another server, or it was interrupted. ' +
    "Check the queue's newest jobs for the copy. If it is missing, retry with a new requestId. This request changed nothing.";
  return new OperatorError('REQUEST_UNFINISHED', detail, 'requestId');
}
