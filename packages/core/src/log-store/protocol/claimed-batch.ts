import type { LeasedJob } from '@holdfast/contract';
import { BUILT_IN_LEVELS } from '@holdfast/contract/internal';
import type { Writable } from '../../runtime/writable.js';
import type { ClaimedJob } from '../engine/engine-calls.js';
import { formatId, formatToken } from '../identity.js';
import { PayloadColumnReader, PayloadColumnWriter } from './payload-column.js';
import { ShapeColumnWriter, shapeAt } from './shape-column.js';
import type { ClaimedBatch } from './store-messages.js';

/**
 * Offsets of a job's numbers. They share one array, because every typed array in a message is an off-heap allocation on
 * both threads.
 */
const ID = 0;
const TOKEN = 1;
const ENQUEUED_AT_MS = 2;
const ATTEMPT = 3;
const NUMBERS = 4;

/** Encodes claim results. The writer is reused from claim to claim. */
export class ClaimedBatchWriter {
  readonly #shapes = new ShapeColumnWriter();
  readonly #payloads = new PayloadColumnWriter();

  write(jobs: readonly ClaimedJob[], respondedAtMs: number): Writable<ClaimedBatch> | undefined {
    if (jobs.length === 0) return undefined;
    const numbers = new Float64Array(jobs.length * NUMBERS);
    let hasExtras = false;
    let hasGroups = false;
    let hasCrashes = false;
    let hasRunMetas = false;
    for (let index = 0; index < jobs.length; index++) {
      const job = jobs[index]!;
      const row = index * NUMBERS;
      numbers[row + ID] = job.id;
      numbers[row + TOKEN] = job.token;
      numbers[row + ENQUEUED_AT_MS] = job.enqueuedAtMs;
      numbers[row + ATTEMPT] = job.attempt;
      this.#shapes.add(job.shape);
      this.#payloads.add(job.payload);
      hasExtras ||= job.extras !== undefined;
      hasGroups ||= job.group !== undefined;
      hasCrashes ||= job.crashes > 0;
      hasRunMetas ||= job.runMeta !== undefined;
    }
    const batch: Writable<ClaimedBatch> = {
      respondedAtMs,
      numbers,
      shapes: this.#shapes.take(),
      payloads: this.#payloads.take(),
    };
    if (hasExtras) batch.extras = jobs.map(({ extras }) => extras);
    if (hasGroups) batch.groups = jobs.map(({ group }) => group);
    if (hasCrashes) batch.crashes = jobs.map(({ crashes }) => crashes);
    if (hasRunMetas) batch.runMetas = jobs.map(({ runMeta }) => runMeta);
    return batch;
  }
}

export function readClaimed(batch: ClaimedBatch | undefined, storeTag: string, leaseMs: number): LeasedJob[] {
  if (batch === undefined) return [];
  const payloads = new PayloadColumnReader(batch.payloads);
  const jobs: LeasedJob[] = [];
  const { numbers } = batch;
  for (let index = 0, row = 0; row < numbers.length; index++, row += NUMBERS) {
    const shape = shapeAt(batch.shapes, index);
    const job: Writable<LeasedJob> = {
      id: formatId(storeTag, numbers[row + ID]!),
      token: formatToken(numbers[row + TOKEN]!),
      queue: shape.queue,
      name: shape.name,
      payload: payloads.nextOwned(),
      priority: shape.priority,
      attempt: numbers[row + ATTEMPT]!,
      maxAttempts: shape.maxAttempts,
      enqueuedAtMs: numbers[row + ENQUEUED_AT_MS]!,
      leaseMs,
    };
    const extras = batch.extras?.[index];
    const group = batch.groups?.[index];
    const crashes = batch.crashes?.[index] ?? 0;
    const runMeta = batch.runMetas?.[index];
    const { name: backoffName } = shape.backoff;
    // Conditional spreads would allocate an object for each property.
    if (backoffName !== undefined) job.backoffName = backoffName;
    if (shape.levels !== BUILT_IN_LEVELS) job.levels = shape.levels;
    if (extras?.timeoutMs !== undefined) job.timeoutMs = extras.timeoutMs;
    if (extras?.headers !== undefined) job.headers = extras.headers;
    if (extras?.meta !== undefined) job.meta = extras.meta;
    if (extras?.noticeTag !== undefined) job.noticeTag = extras.noticeTag;
    if (group !== undefined) job.group = group;
    if (crashes > 0) job.crashes = crashes;
    if (runMeta !== undefined) job.runMeta = runMeta;
    jobs.push(job);
  }
  return jobs;
}
