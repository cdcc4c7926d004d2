import { randomUUID } from 'node:crypto';
import { type EnqueueBody, HoldfastError, type JobId } from '@holdfast/contract';
import { checkText, STORE_LIMITS } from '@holdfast/contract/rules';
import { Injectable } from '@nestjs/common';
import { type ActingPerson, ActivityLog } from '../activity/activity-log.js';
import { requestKey } from '../activity/request-key.js';
import { EnqueueTargets } from './enqueue-targets.js';
import { JobValidator } from './job-validator.js';
import { parseTypedPayload } from './typed-payload.js';

/** Enqueues a job for an admin through the application's own `Queue`, and records it in the audit trail. */
@Injectable()
export class ManualEnqueue {
  readonly #targets: EnqueueTargets;
  readonly #validator: JobValidator;
  readonly #activity: ActivityLog;

  constructor(targets: EnqueueTargets, validator: JobValidator, activity: ActivityLog) {
    this.#targets = targets;
    this.#validator = validator;
    this.#activity = activity;
  }

  /** An invalid payload is rejected before anything is written, including the audit entry. */
  async enqueue(request: Omit<EnqueueBody, 'reason'>, by: ActingPerson): Promise<JobId> {
    const { requestId = randomUUID(), ...job } = request;
    const { queue, name, payload, ...options } = job;
    checkText('name', name, STORE_LIMITS.jobNameBytesMax);
    if (job.group !== undefined) checkText('group', job.group, STORE_LIMITS.groupBytesMax);
    const target = this.#targets.queueFor(queue, name);
    const value = parseTypedPayload(payload);
    await this.#validator.encode(queue, name, value);

    // The entry's key includes the job, so that reusing an id for another job cannot overwrite the first entry.
    const entryKey = requestKey(by.actor, requestId, 'enqueue', JSON.stringify(job));
    const { begun, before } = await this.#activity.beginOnce(by, 'enqueue', { queue }, entryKey);
    const [earlierId] = before?.target.ids ?? [];
    if (earlierId !== undefined) return earlierId;

    const { id } = await target
      .enqueue(name, value, { ...options, requestId: requestKey(by.actor, requestId, 'enqueue') })
      .catch(async (error: unknown) => {
        // After any other error the job may exist, which is what an entry that stays `begun` means.
        if (error instanceof HoldfastError && error.outcome === 'rejected') {
          await this.#activity.end(begun, undefined, error.code);
        }
        throw error;
      });
    await this.#activity.end({ ...begun, entry: { ...begun.entry, target: { queue, ids: [id] } } }, undefined);
    return id;
  }
}
