import { InvalidJobError, type Payload } from '@holdfast/contract';
import {
  asTooLarge,
  callTooLarge,
  checkPayload as checkStorable,
  inWords,
  STORE_LIMITS,
  tooLarge,
} from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { type AnySchemas, checkPayload, schemaOf } from '../codecs/schemas.js';
import { encodeWithin, OVERSIZE_FACTOR, OVERSIZED } from '../codecs/size-limit.js';
import type { AnyJobToEnqueue } from '../job-options/job-options.js';

const OVERSIZED_CALL_BYTES = OVERSIZE_FACTOR * STORE_LIMITS.enqueueBytesMax;

/**
 * Turns the payloads of an enqueue call into their stored form. A payload is encoded before its schema runs, because
 * encoding stops at the size limit and a schema does not. Methods return a promise only if a schema is async.
 */
export class PayloadEncoder {
  readonly #queue: string;
  readonly #codec: PayloadCodec;
  readonly #schemas: AnySchemas | undefined;

  constructor(queue: string, codec: PayloadCodec, schemas?: AnySchemas) {
    this.#queue = queue;
    this.#codec = codec;
    this.#schemas = schemas;
  }

  /** @throws InvalidJobError if the payload is too large, InvalidPayloadError, or the codec's error */
  one(name: string, value: unknown, index = 0, path = 'payload'): Payload | Promise<Payload> {
    const schema = schemaOf(this.#schemas, name);
    if (schema === undefined) return encodePayload(this.#codec, value, index, path);
    let finish: () => Payload;
    try {
      const payload = encodePayload(this.#codec, value, index, path);
      finish = () => payload;
    } catch (error) {
      if (error instanceof InvalidJobError) throw error;
      // If the schema rejects the value too, its error is the more useful one.
      finish = () => {
        throw error;
      };
    }
    const checked = checkPayload(schema, name, value, path);
    return checked instanceof Promise ? checked.then(finish) : finish();
  }

  /** @throws InvalidArgumentError if the call is too large, or the errors of `one` */
  many(jobs: readonly AnyJobToEnqueue[]): Payload[] | Promise<Payload[]> {
    if (jobs.length > STORE_LIMITS.enqueueJobsMax) {
      throw callTooLarge('enqueueJobsMax', jobs.length, { queue: this.#queue, name: jobs[0]?.name });
    }
    return this.#rest(jobs, [], 0);
  }

  /** Appends the missing payloads to `payloads`, whose total length so far is `length`. */
  #rest(jobs: readonly AnyJobToEnqueue[], payloads: Payload[], length: number): Payload[] | Promise<Payload[]> {
    let total = length;
    for (let index = payloads.length; index < jobs.length; index++) {
      if (total > OVERSIZED_CALL_BYTES) {
        const received = inWords(`more than ${OVERSIZED_CALL_BYTES} in the first ${index} jobs`);
        throw callTooLarge('enqueueBytesMax', received, { queue: this.#queue, name: jobs[0]?.name });
      }
      const { name, payload: value } = jobs[index]!;
      const payload = this.one(name, value, index, pathOf(index));
      if (payload instanceof Promise) {
        return payload.then((late) => {
          payloads.push(late);
          return this.#rest(jobs, payloads, total + lengthOf(late));
        });
      }
      payloads.push(payload);
      total += lengthOf(payload);
    }
    return payloads;
  }
}

/**
 * @param index The job's position in its call.
 * @param path The name of the payload in error messages.
 * @throws InvalidJobError if the payload is certainly too large, or the codec's error
 */
export function encodePayload(codec: PayloadCodec, value: unknown, index: number, path: string): Payload {
  const bytesMax = STORE_LIMITS.payloadBytesMax;
  const payload = encodeWithin(codec, value, path, bytesMax);
  if (payload === OVERSIZED) {
    const problem = tooLarge(bytesMax, `more than ${OVERSIZE_FACTOR * bytesMax}`);
    throw asTooLarge(new InvalidJobError(index, 'payload', problem));
  }
  if (lengthOf(payload) > bytesMax) checkStorable(payload, index);
  return payload;
}

/** A lower bound for the size in bytes. If a custom codec returned no payload, the store reports that. */
function lengthOf(payload: Payload): number {
  return payload?.length ?? 0;
}

const PATHS_KEPT = 1000;
const paths: string[] = [];

/** Cached for the first indexes, because the string is passed for every job but only errors show it. */
function pathOf(index: number): string {
  if (index >= PATHS_KEPT) return `jobs[${index}].payload`;
  paths[index] ??= `jobs[${index}].payload`;
  return paths[index];
}
