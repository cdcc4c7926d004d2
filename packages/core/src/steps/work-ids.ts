/**
 * A spawn or a schedule can enqueue the same work again, as another job. The idempotency keys of such jobs therefore
 * derive from a *work id* instead of the job's id. Other services remember the keys, so these hashes must never change.
 */
import { types } from 'node:util';
import type { JobHeaders, JobStore, LeasedJob, NewJob } from '@holdfast/contract';
import { hashOf } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import type { JobDraft } from '../flows/producer/draft.js';
import { type SpawnedJob, spawnedMember } from '../flows/spawned-members.js';
import { parseTag } from '../flows/storage/flow-keys.js';
import type { StepBackend } from './handler/step-backend.js';
import type { PlainDraft } from './step.js';
import { toStored } from './storage/step-records.js';

/** Work ids ignore these headers, which differ in every run. Others, such as a tenant id, can identify the work. */
const TRACE_HEADERS = ['traceparent', 'tracestate', 'baggage'];

/** Identical drafts are numbered, so that each is work of its own. @param stepKey That of the `spawn`. */
export async function withWorkIds(
  stepKey: string,
  jobs: readonly NewJob[],
  drafts: readonly (JobDraft | PlainDraft)[],
  backend: Pick<StepBackend, 'decode'>,
): Promise<SpawnedJob[]> {
  const counts = new Map<string, number>();
  const spawned: SpawnedJob[] = [];
  for (const [index, job] of jobs.entries()) {
    const draft = drafts[index]!;
    const { group, headers } = job;
    const codec = 'toJob' in draft ? draft.codec : undefined;
    const decode = () => (codec ? codec.decode(job.payload) : backend.decode(toStored(job.payload), job.queue));
    const content = hashOf(job.queue, group, canonical(withoutTrace(headers)), await contentHash(job, decode));
    counts.set(content, (counts.get(content) ?? 0) + 1);
    spawned.push({ job, workId: hashOf(stepKey, content, counts.get(content)) });
  }
  return spawned;
}

/** Returns `undefined` for a job that is neither spawned nor a tick, or that an earlier release enqueued. */
export async function workIdOf(store: JobStore, job: LeasedJob, codec: PayloadCodec): Promise<string | undefined> {
  if (job.noticeTag !== undefined) return (await spawnedMember(store, parseTag(job.noticeTag)))?.workId;
  const { scheduleId, schedule: tick } = job.meta ?? {};
  // A clone is meant to do the work again, but one that release 0.5.0 has made still has the schedule's id.
  if (!scheduleId || !tick || (await store.job(job.id))?.clonedFrom !== undefined) return undefined;
  return hashOf(scheduleId, tick.tickAtMs, await contentHash(job, () => codec.decode(job.payload)));
}

function withoutTrace(headers: JobHeaders = {}): JobHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !TRACE_HEADERS.includes(name)));
}

/** Prefers the decoded payload, because an encrypting codec never writes the same bytes twice. */
async function contentHash(
  { name, payload }: Pick<NewJob, 'name' | 'payload'>,
  decode: () => unknown,
): Promise<string> {
  try {
    return hashOf(name, canonical(await decode()));
  } catch {
    return hashOf(name, toStored(payload));
  }
}

/** A form in JSON that only equal values share. @throws if the value is circular, or could have hidden state */
function canonical(value: unknown, outer: readonly unknown[] = []): unknown {
  if (typeof value !== 'object' || value === null) return [typeof value, String(value)];
  if (outer.includes(value)) throw new TypeError('A circular value cannot be compared.');
  const path = [...outer, value];
  const listed = (items: Iterable<unknown>) => Array.from(items, (item) => canonical(item, path));
  if (Array.isArray(value)) return ['array', listed(value)];
  if (types.isMap(value)) return ['map', listed(value)];
  if (types.isSet(value)) return ['set', listed(value)];
  if (types.isDate(value)) return ['date', value.getTime()];
  if (types.isUint8Array(value)) return ['bytes', toStored(value)];
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype && Object.getPrototypeOf(prototype)) throw new TypeError('An instance of a class cannot be compared.');
  return ['record', listed(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))];
}
