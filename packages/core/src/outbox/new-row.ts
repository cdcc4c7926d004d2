import { InvalidArgumentError } from '@holdfast/contract';
import {
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedShape,
  checkGroupAndCost,
  checkPayload,
  checkStart,
  DEFAULT_BACKOFF,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
} from '@holdfast/contract/rules';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { checkJobOptions, type JobOptions, jobWith } from '../options/job-options.js';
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
  checkPayload(text, 0);
  // The queue is unknown here and validates its own name. `jobWith` also picks up inherited options.
  const { queue, name: _name, payload: _payload, ...rest } = jobWith({ queue: 'any', name, payload: text }, options);
  const { priority = DEFAULT_PRIORITY, maxAttempts = DEFAULT_MAX_ATTEMPTS, backoff = DEFAULT_BACKOFF } = rest;
  checkedShape({ queue, name, priority, maxAttempts, backoff }, 0);
  checkStart(rest.delayMs, rest.runAtMs, 0);
  if (rest.expiresInMs !== undefined) checkExpiry(rest.expiresInMs, rest.delayMs, 0);
  checkedExtras(rest, 0);
  checkGroupAndCost(rest, 0);
  if (rest.dedupe !== undefined) checkedDedupe(rest.dedupe, 0);
  return [name, text, Object.keys(rest).length === 0 ? null : JSON.stringify(rest)];
}
