import { InvalidJobError, type Payload } from '@holdfast/contract';
import { checkPayload, defaultCodec, schemaOf } from '@holdfast/core';
import { Inject, Injectable, Optional } from '@nestjs/common';
import type { Connection } from '../../connection/connection.js';
import { connectionToken } from '../../holdfast.tokens.js';
import type { QueueSettings } from '../../holdfast-options.js';

/**
 * Validates jobs that come from outside the application (a form, an imported file) with the schemas and the codec that
 * the application registered for their queue. Queues are named as in the store. Nothing is written.
 */
@Injectable()
export class JobValidator {
  readonly #connection: Connection | undefined;

  constructor(@Optional() @Inject(connectionToken()) connection?: Connection) {
    this.#connection = connection;
  }

  /** The queue's schemas, codec and defaults, or `undefined` if the application does not register the queue. */
  settings(queue: string): QueueSettings | undefined {
    return this.#connection?.queues.byStoreName().get(queue)?.settings;
  }

  /**
   * Validates a value as `Queue.enqueue` does. A job name without a schema accepts whatever the codec can encode.
   * @returns the payload as it would be stored
   * @throws InvalidPayloadError, or the codec's error for a value that it cannot encode
   */
  async encode(queue: string, name: string, value: unknown): Promise<Payload> {
    await this.#checkSchema(queue, name, value);
    return (this.settings(queue)?.codec ?? defaultCodec).encode(value, 'payload');
  }

  /**
   * Validates a payload that is already encoded, such as an exported one. Any payload passes if the queue is not
   * registered, because its codec is unknown.
   * @throws InvalidPayloadError, or InvalidJobError if the queue's codec cannot decode it
   */
  async checkEncoded(queue: string, name: string, payload: Payload): Promise<void> {
    const settings = this.settings(queue);
    if (settings === undefined) return;
    let value: unknown;
    try {
      value = (settings.codec ?? defaultCodec).decode(payload);
    } catch {
      throw new InvalidJobError(0, 'payload', `cannot be decoded by the codec of the queue ${JSON.stringify(queue)}`);
    }
    await this.#checkSchema(queue, name, value);
  }

  async #checkSchema(queue: string, name: string, value: unknown): Promise<void> {
    const schema = schemaOf(this.settings(queue)?.schemas, name);
    if (schema !== undefined) await checkPayload(schema, name, value, 'payload');
  }
}
