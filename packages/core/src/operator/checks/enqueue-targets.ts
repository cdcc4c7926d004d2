import type { EnqueueTarget } from '@holdfast/contract';
import { didYouMean } from '@holdfast/contract/internal';
import type { Queue } from '../../producer/queue.js';
import { OperatorError } from '../operator-error.js';
import type { Application } from './application.js';

/** The queues that the application registers. Only for these are the schemas, the codec and the defaults known. */
export class EnqueueTargets {
  readonly #application: Application;

  constructor(application: Application) {
    this.#application = application;
  }

  list(): EnqueueTarget[] {
    const targets = [...this.#application.queues()].map(([queue, { settings }]) => {
      const validated = Object.keys(settings.schemas ?? {}).filter((name) => settings.schemas?.[name] !== undefined);
      const names = [...new Set([...validated, ...this.#application.handledNames(queue)])].sort();
      return { queue, jobs: names.map((name) => ({ name, hasSchema: validated.includes(name) })) };
    });
    return targets.sort((one, other) => one.queue.localeCompare(other.queue));
  }

  /**
   * The application's own `Queue` for a job.
   * @throws OperatorError if the queue is not registered, or if a misspelled name would bypass a schema or handler
   */
  queueFor(queue: string, name: string): Queue {
    const targets = this.list();
    const registered = this.#application.queues().get(queue);
    if (registered === undefined) {
      const queues = targets.map((target) => JSON.stringify(target.queue)).join(', ') || 'none';
      throw invalid('queue', queue, `is not registered in this application. Registered queues: ${queues}.`);
    }
    const names = targets.find((target) => target.queue === queue)?.jobs.map((job) => job.name) ?? [];
    const similar = names.includes(name) ? undefined : names.find((known) => folded(known) === folded(name));
    if (similar !== undefined) throw invalid('name', name, `is not known. ${didYouMean(name, similar)}`);
    return registered.queue;
  }
}

function folded(name: string): string {
  return name.trim().normalize().toLowerCase();
}

function invalid(field: string, value: string, problem: string): OperatorError {
  return new OperatorError(
    'INVALID_REQUEST',
    `${field} ${JSON.stringify(value)} ${problem} Nothing was changed.`,
    field,
  );
}
