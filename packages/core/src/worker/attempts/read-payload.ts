import { isDeepStrictEqual } from 'node:util';
import { type LeasedJob, UnrecoverableError } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/internal';
import { defaultCodec } from '../../codecs/default-codec.js';
import { mayHaveEncoded } from '../../codecs/payload-checks.js';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { type AnySchemas, checkPayload, schemaOf } from '../../codecs/schemas.js';
import { readOr } from '../../errors/error-cause.js';
import type { ContextRunner } from '../../runtime/context-runner.js';

type EncodedJob = Pick<LeasedJob, 'queue' | 'name' | 'payload'> & {
  readonly meta?: LeasedJob['meta'] | undefined;
};

export interface PayloadReader {
  readonly codec: PayloadCodec;
  readonly schemas?: AnySchemas | undefined;
  /** Keeps what the codec enters into an `AsyncLocalStorage` from reaching other jobs. */
  readonly runCodec: ContextRunner;
}

/**
 * What `richCodec` writes is valid JSON, so another codec may return a wrong value for it instead of throwing.
 * @throws the codec's error, or UnrecoverableError if the codec would misread the payload
 */
export function decodePayload(job: EncodedJob, codec: PayloadCodec): unknown {
  const { payload } = job;
  const value = codec.decode(payload);
  if (codec === richCodec || typeof payload !== 'string' || job.meta?.codec !== 'rich') return value;
  // A clone keeps that fact even if its payload was replaced.
  if (!mayHaveEncoded(richCodec, payload)) return value;
  if (!readOr(false, () => isDeepStrictEqual(value, defaultCodec.decode(payload)))) return value;
  // Decoding only the payload would still corrupt the job's result and messages.
  throw new UnrecoverableError(
    `The payload was written with richCodec, but this worker of the queue ${describedValue(job.queue)} reads JSON. ` +
      'Give producers and workers the same codec, then retry the job.',
  );
}

/** Returns the payload that a handler would receive, or `undefined` if it cannot be decoded or is invalid. */
export async function readPayload(job: EncodedJob, reader: PayloadReader): Promise<unknown> {
  try {
    const schema = schemaOf(reader.schemas, job.name);
    const decoded = reader.runCodec(() => decodePayload(job, reader.codec));
    return schema === undefined ? decoded : await checkPayload(schema, job.name, decoded, 'payload');
  } catch {
    return undefined;
  }
}
