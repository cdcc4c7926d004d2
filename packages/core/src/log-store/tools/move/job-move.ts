import { BUILT_IN_LEVELS, UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import type { ExportedJob, ExportedKey } from '@holdfast/contract/moving';
import { stateNumber } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { actionBytes } from '../../state/records/action-records.js';
import type { Correction } from '../../state/records/correction-record.js';
import { encodeCloneOrigin, type KeyFields, type RecordOptions } from '../../state/records/enqueue-options.js';
import {
  type EnqueueFields,
  encodeEnqueue,
  enqueueBodyBytes,
  payloadLength,
} from '../../state/records/enqueue-record.js';
import type { MoveContents, MoveFields } from '../../state/records/move-record.js';
import { newBody } from '../../state/records/record-body.js';
import { endingDecision, jobHistory } from './job-history.js';

const NO_LEASE = { token: 0, leasedAtMs: 0, leaseMs: 0, worker: '' };

/** Converts an exported job to the contents of a MOVE. @param shapes caches the encoded shapes */
export function jobMove(job: ExportedJob, shapes: JobTable['shapes']): MoveContents {
  const { entries, cut } = jobHistory(job);
  const lease = job.lease ?? NO_LEASE;
  const fields: MoveFields = {
    state: stateNumber(job.state),
    attempts: job.attempts,
    runAtMs: job.runAtMs,
    rankAtMs: job.rankAtMs ?? job.runAtMs,
    updatedAtMs: job.updatedAtMs,
    priority: job.priority,
    ...lease,
    token: job.end?.token ?? lease.token,
    endedOrder: job.end?.order ?? 0,
    historyCut: cut,
    mayExpire: job.expiresAtMs !== undefined,
    takesKey: job.dedupe?.takenUntilMs !== undefined,
    groupPosition: job.groupPosition,
    mark: job.mark,
    suspended: job.suspended === true,
    isDebouncing: job.dedupe?.debouncedSinceMs !== undefined,
  };
  return { fields, worker: Buffer.from(lease.worker, 'utf8'), enqueue: enqueueBody(job, shapes), history: entries };
}

export function correctionOf(job: ExportedJob, shapes: JobTable['shapes']): Correction | undefined {
  const { number, queue, dedupe, correction } = job;
  if (correction === undefined || dedupe === undefined) return undefined;
  const { enqueuedAtMs, keyForMs, groupPosition } = correction;
  const key = { key: dedupe.key, takenUntilMs: enqueuedAtMs + keyForMs };
  const unstarted = { attempts: 0, updatedAtMs: enqueuedAtMs, attemptLog: [], acts: [], historyCut: false };
  const enqueue = enqueueBody({ ...correction, ...unstarted, number, queue, state: 'ready', dedupe: key }, shapes);
  return { groupPosition, enqueue };
}

function enqueueBody(job: ExportedJob, shapes: JobTable['shapes']): Uint8Array {
  const { queue, name, maxAttempts, backoff, payload, levels = BUILT_IN_LEVELS } = job;
  const { template } = shapes.intern({ queue, name, maxAttempts, backoff, levels });
  const fields: EnqueueFields = {
    id: job.number,
    enqueuedAtMs: job.enqueuedAtMs,
    runAtMs: Math.max(job.enqueuedAtMs, job.runAtMs),
    priority: job.priority,
    payloadBytes: payloadLength(payload),
    expiresAtMs: job.expiresAtMs ?? 0,
  };
  const options = optionsOf(job);
  const bodyBytes = enqueueBodyBytes(template, fields.payloadBytes, options);
  return newBody(bodyBytes, (body) => encodeEnqueue(body, fields, template, payload, options));
}

function optionsOf(job: ExportedJob): RecordOptions {
  const { timeoutMs, headers, meta, noticeTag, dedupe, group, cost, enqueuedAtMs, expiresAtMs, clonedFrom } = job;
  const extras = {
    ...(timeoutMs === undefined ? {} : { timeoutMs }),
    ...(headers === undefined ? {} : { headers }),
    ...(meta === undefined ? {} : { meta }),
    ...(noticeTag === undefined ? {} : { noticeTag }),
  };
  const clone = job.acts.find(({ act: action }) => action === 'clone');
  const clonedBy = actionBytes(clone?.actor ?? '', clone?.reason);
  const sinceMs = dedupe?.debouncedSinceMs ?? (dedupe?.isDebounced && enqueuedAtMs);
  return {
    // As in the ENQUEUE of a job that has started. The MOVE says whether the job can still expire.
    expiresAtMs: expiresAtMs ?? (meta?.expiresInMs && Math.ceil(enqueuedAtMs + meta.expiresInMs)),
    extras,
    group,
    cost,
    // A job that a decision ended was stored suspended. The option makes the log declare the feature.
    suspended: endingDecision(job) === undefined ? job.suspended : true,
    // The MOVE states the rank, so it does not matter whether the start time was capped.
    debounce: sinceMs === undefined ? undefined : { sinceMs, isCapped: false },
    dedupe: dedupe && keyFieldsOf(dedupe, enqueuedAtMs),
    cloneOrigin: clonedFrom === undefined ? undefined : encodeCloneOrigin(clonedFrom, clonedBy),
  };
}

function keyFieldsOf({ key, takenUntilMs = 0 }: ExportedKey, enqueuedAtMs: number): KeyFields {
  if (takenUntilMs === UNTIL_DELETED_MS) return { key, forMs: 0, until: 'deleted' };
  return { key, forMs: Math.max(0, takenUntilMs - enqueuedAtMs) };
}
