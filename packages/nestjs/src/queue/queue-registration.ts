import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import { type NamedQueue, type QueueSettings } from '../holdfast-options.js';

/**
 * One call of `registerQueue` or `registerQueueAsync`. It is a value provider, so it can be discovered before any queue
 * is created.
 */
export class QueueRegistration {
  readonly name: string;
  readonly connection: string;
  /** `undefined` if the settings come from a factory. */
  readonly settings: QueueSettings | undefined;

  constructor({ name, connection }: NamedQueue, settings: QueueSettings | undefined) {
    this.name = name;
    this.connection = connection ?? DEFAULT_CONNECTION;
    this.settings = settings;
  }

  isOf(connection: string | undefined): boolean {
    return this.connection === (connection ?? DEFAULT_CONNECTION);
  }
}
