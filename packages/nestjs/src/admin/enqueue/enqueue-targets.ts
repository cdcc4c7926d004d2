import type { EnqueueTarget } from '@holdfast/contract';
import type { Queue } from '@holdfast/core';
import { Inject, Injectable, Optional } from '@nestjs/common';
import type { Connection } from '../../connection/connection.js';
import { connectionToken, DEFAULT_CONNECTION } from '../../holdfast.tokens.js';
import { HoldfastWorkers } from '../../worker/holdfast-workers.js';
import { ApiError } from '../http/api-error.js';

/** The queues that the application registers. Only for these are the schemas, the codec and the defaults known. */
@Injectable()
export class EnqueueTargets {
  readonly #connection: Connection | undefined;
  readonly #workers: HoldfastWorkers | undefined;

  constructor(
    @Optional() @Inject(connectionToken()) connection?: Connection,
    @Optional() @Inject(HoldfastWorkers) workers?: HoldfastWorkers,
  ) {
    this.#connection = connection;
    this.#workers = workers;
  }

  list(): EnqueueTarget[] {
    const targets = [...(this.#connection?.queues.byStoreName() ?? [])].map(([queue, { settings }]) => {
      const validated = Object.keys(settings.schemas ?? {}).filter((name) => settings.schemas?.[name] !== undefined);
      const names = [...new Set([...validated, ...this.#handledNames(queue)])].sort();
      return { queue, jobs: names.map((name) => ({ name, hasSchema: validated.includes(name) })) };
    });
    return targets.sort((one, other) => one.queue.localeCompare(other.queue));
  }

  /**
   * The application's own `Queue` for a job.
   * @throws ApiError if the queue is not registered, or if a misspelled name would bypass a schema or handler
   */
  queueFor(queue: string, name: string): Queue {
    const targets = this.list();
    const registered = this.#connection?.queues.byStoreName().get(queue);
    if (registered === undefined) {
      const queues = targets.map((target) => JSON.stringify(target.queue)).join(', ') || 'none';
      throw invalid('queue', queue, `is not registered in this application. Registered queues: ${queues}.`);
    }
    const names = targets.find((target) => target.queue === queue)?.jobs.map((job) => job.name) ?? [];
    const similar = names.includes(name) ? undefined : names.find((known) => folded(known) === folded(name));
    if (similar !== undefined) throw invalid('name', name, `is not known. Did you mean ${JSON.stringify(similar)}?`);
    return registered.queue;
  }

  #handledNames(queue: string): readonly string[] {
    const worker = this.#workers
      ?.list()
      .find(({ connection, queueName }) => connection === DEFAULT_CONNECTION && queueName === queue);
    return worker === undefined || worker.names === 'all' ? [] : worker.names;
  }
}

function folded(name: string): string {
  return name.trim().normalize().toLowerCase();
}

function invalid(field: string, value: string, problem: string): ApiError {
  return new ApiError(
    400,
    'INVALID_REQUEST',
    `${field} ${JSON.stringify(value)} ${problem} Nothing was changed.`,
    field,
  );
}
