import { InvalidJobError, type Payload } from '@holdfast/contract';
import { defaultCodec } from '../../codecs/default-codec.js';
import { checkPayload, schemaOf } from '../../codecs/schemas.js';
import type { Application, PayloadSettings } from './application.js';

/**
 * Validates jobs that come from outside the application (a form, an imported file) with the schemas and the codec that
 * the application registered for their queue. Queues are named as in the store. Nothing is written.
 */
export class JobValidator {
  readonly #application: Application;

  constructor(application: Application) {
    this.#application = application;
  }

  /** The queue's schemas and codec, or `undefined` if the application does not register the queue. */
  #settings(queue: string): PayloadSettings | undefined {
    return this.#application.queues().get(queue)?.settings;
  }

  /**
   * Validates a value as `Queue.enqueue` does. A job name without a schema accepts whatever the codec can encode.
   * @returns the payload as it would be stored
   * @throws InvalidPayloadError, or the codec's error for a value that it cannot encode
   */
  async encode(queue: string, name: string, value: unknown): Promise<Payload> {
    await this.#checkSchema(queue, name, value);
    return (this.#settings(queue)?.codec ?? defaultCodec).encode(value, 'payload');
  }

  /**
   * Validates a payload that is already encoded, such as an exported one. Any payload passes if the queue is not
   * registered, because its codec is unknown.
   * @throws InvalidPayloadError, or InvalidJobError if the queue's codec cannot decode it
   */
  async checkEncoded(queue: string, name: string, payload: Payload): Promise<void> {
    const settings = this.#settings(queue);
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
    const schema = schemaOf(this.#settings(queue)?.schemas, name);
    if (schema !== undefined) await checkPayload(schema, name, value, 'payload');
  }
}
