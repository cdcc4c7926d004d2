import { InvalidArgumentError, type Payload } from '@holdfast/contract';

/** Converts payloads and results to and from their stored form. A queue and its workers must use the same codec. */
export interface PayloadCodec {
  /**
   * Names the stored form, such as `'aes-orders'`. Holdfast uses it to decide whether two queues or processes have the
   * same format. Codecs with the same id must be able to read each other's output, so two encryption keys need two ids.
   *
   * Without an id, a transfer, spawn or flow between queues can be rejected if its process has only one of the codecs.
   */
  readonly id?: string;

  /**
   * Lets a process that lacks this codec store plain JSON, instead of rejecting the job. `decode` must read what
   * `defaultCodec` writes. Never set it on a codec that encrypts. See docs/guides/payloads.md#other-processes.
   * @defaultValue false
   */
  readonly allowPlainJson?: boolean;

  /**
   * Returns the stored form of a value. The size limits apply to what it returns, so a codec can compress.
   * @param path The name of the value in error messages: `payload`, `jobs[3].payload` or `result`.
   * @throws An error with the path of the part that cannot be encoded.
   */
  encode(value: unknown, path: string): Payload;

  /**
   * Returns the value for which `encode` wrote this payload.
   * @throws If the payload was not written by this codec. The job is then dead, since no retry could decode it.
   */
  decode(payload: Payload): unknown;
}

/**
 * Fails early, because an invalid codec would otherwise fail every job that the worker claims.
 * @throws InvalidArgumentError
 */
export function checkCodec(codec: PayloadCodec): void {
  if (typeof codec?.encode === 'function' && typeof codec.decode === 'function') return;
  throw new InvalidArgumentError('codec', codec, 'an object with the methods encode and decode, such as richCodec');
}

const utf8 = new TextDecoder('utf-8', { fatal: true });

/** @throws TypeError if the payload is bytes that are not UTF-8. */
export function payloadText(payload: Payload): string {
  return typeof payload === 'string' ? payload : utf8.decode(payload);
}
