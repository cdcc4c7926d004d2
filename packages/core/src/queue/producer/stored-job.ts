import type { JobDetail } from '@holdfast/contract';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { parseWithTypes } from '../codecs/typed-strings.js';

/** What the store tells of a job, with payload and result as values. */
export interface StoredJob<T = unknown> extends Omit<JobDetail, 'payload' | 'result' | 'progress'> {
  readonly payload: T;
  /** Absent until the job completes, when its handler returned nothing, and when it was not kept (see `resultLost`). */
  readonly result?: unknown;
  /** What the handler of the latest attempt last told, if it told anything. */
  readonly progress?: unknown;
}

/** @throws What the codec throws for a payload that it cannot read. */
export function toStoredJob<T>(detail: JobDetail, codec: PayloadCodec): StoredJob<T> {
  const { payload, result, progress, ...rest } = detail;
  const told = progress === undefined ? {} : { progress: parseWithTypes(progress) };
  const stored = { ...rest, ...told, payload: codec.decode(payload) as T };
  return result === undefined ? stored : { ...stored, result: codec.decode(result) };
}
