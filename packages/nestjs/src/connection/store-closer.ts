import { type OnApplicationShutdown } from '@nestjs/common';
import { type Connection } from './connection.js';

/**
 * Closes the store in the last shutdown hook. Nest shuts down global modules last, so other modules can enqueue in all
 * of their hooks. On Nest 10, it runs before their `onApplicationShutdown`.
 */
export class StoreCloser implements OnApplicationShutdown {
  readonly #connection: Connection;

  private constructor(connection: Connection) {
    this.#connection = connection;
  }

  static of(this: void, connection: Connection): StoreCloser {
    return new StoreCloser(connection);
  }

  onApplicationShutdown(): Promise<void> {
    return closeStore(this.#connection);
  }
}

export async function closeStore(connection: Connection): Promise<void> {
  await connection.close();
  connection.logger.log(`Closed the job store. Unfinished jobs returned to their queues: ${connection.releasedJobs}.`);
}
