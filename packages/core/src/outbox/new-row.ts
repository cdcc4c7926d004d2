import { InvalidArgumentError } from '@holdfast/contract';
import { checkedNewJob, withoutMeta } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { checkJobOptions, type JobOptions, jobWith } from '../job-options/job-options.js';
import { encodePayload } from '../producer/payload-encoder.js';

/** The column values of a new outbox row. */
export type NewRow = readonly [name: string, payload: string, options: string | null];

const NO_EXTRA_KEYS: ReadonlySet<string> = new Set();

/**
 * Validates a job as a store would, so that the caller sees a mistake before the commit, not the relay after it.
 * @throws InvalidJobError, PayloadNotJsonError, InvalidArgumentError
 */
export function newRow(codec: PayloadCodec, name: string, payload: unknown, options: JobOptions = {}): NewRow {
  checkJobOptions(options, 0, NO_EXTRA_KEYS);
  const text = encodePayload(codec, payload, 0, 'payload');
  if (typeof text !== 'string')
    throw new InvalidArgumentError(
      'codec',
      'The codec returned bytes, but an outbox stores text. Use a codec that returns strings.',
    );
  // The queue is unknown here and validates its own name. `jobWith` also picks up inherited options.
  const job = jobWith({ queue: 'any', name, payload: text }, options);
  checkedNewJob(job);
  const { queue: _queue, name: _name, payload: _payload, ...rest } = withoutMeta(job);
  return [name, text, Object.keys(rest).length === 0 ? null : JSON.stringify(rest)];
}
