import type { JobDetail, JobSchedule, MetaOptions, ScheduleDefinition } from '@holdfast/contract';
import { withoutMeta } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { parseWithTypes } from '../codecs/typed-strings.js';

/** A job as returned by `Queue.job`, with its payload, result and progress decoded. */
export interface StoredJob<T = unknown>
  extends Omit<JobDetail, 'payload' | 'result' | 'progress' | 'levels' | 'meta' | 'runMeta'>,
    MetaOptions {
  readonly payload: T;
  /**
   * The handler's return value. Absent if the job has not completed, returned nothing, or its result could not be
   * stored (see `resultLost`).
   */
  readonly result?: unknown;
  /** The last progress that the latest attempt reported, if any. */
  readonly progress?: unknown;
  /** Present if a schedule enqueued the job. */
  readonly schedule?: JobSchedule;
}

/** A stored job with one of these names, as a union that narrows by `name`. */
export type NamedStoredJob<Jobs, Name extends keyof Jobs> = {
  [Each in Name]: StoredJob<Jobs[Each]> & { readonly name: Each };
}[Name];

/** A `StoredJob` whose payload, result and progress have not been decoded. */
export type EncodedJob = Omit<StoredJob, 'payload' | 'result' | 'progress'> &
  Pick<JobDetail, 'payload' | 'result' | 'progress'>;

export function toEncodedJob(detail: JobDetail): EncodedJob {
  const schedule = detail.meta?.schedule;
  return schedule === undefined ? withoutMeta(detail) : { ...withoutMeta(detail), schedule };
}

/** @throws the codec's error if it cannot decode the payload or result */
export function toStoredJob<T>(detail: JobDetail, codec: PayloadCodec): StoredJob<T> {
  const { payload, result, progress, ...rest } = toEncodedJob(detail);
  const reported = progress === undefined ? {} : { progress: parseWithTypes(progress) };
  const stored = { ...rest, ...reported, payload: codec.decode(payload) as T };
  return result === undefined ? stored : { ...stored, result: codec.decode(result) };
}

/** @throws the codec's error if it cannot decode the payload of the schedule's job */
export function withDecodedPayload<T, Stored extends ScheduleDefinition>(
  schedule: Stored,
  codec: PayloadCodec,
): Omit<Stored, 'job'> & Pick<ScheduleDefinition<T>, 'job'> {
  return { ...schedule, job: { ...schedule.job, payload: codec.decode(schedule.job.payload) as T } };
}
