import type { LeasedJob } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/internal';
import { warnOnce } from '../../runtime/warn-once.js';
import type { StepRecord } from '../storage/step-records.js';

const LISTED_NAMES_MAX = 10;

/**
 * Warns of the messages that were unread when a `receive` timed out, because their names may be misspelled. It waits
 * for the end of the run, since a later step may ask for them.
 */
export class UnreadWarnings {
  readonly #store: object;
  readonly #job: LeasedJob;
  /** The names of unread messages, by step. */
  readonly #unread = new Map<string, readonly string[]>();

  constructor(store: object, job: LeasedJob) {
    this.#store = store;
    this.#job = job;
  }

  note(step: string, names: readonly string[]): void {
    this.#unread.set(step, names);
  }

  /** @param steps All recorded steps of the job. */
  log(steps: readonly StepRecord[]): void {
    const { id, queue, name: jobName } = this.#job;
    const accepted = new Set(steps.flatMap(({ messages = [] }) => messages));
    for (const { name, state, message, messages = [] } of steps) {
      const unread = [...new Set(this.#unread.get(name))].filter((one) => !accepted.has(one)).sort();
      // A timeout is noted before its commit, which can fail or conflict.
      if (unread.length === 0 || state !== 'completed' || message !== undefined) continue;
      warnOnce(
        this.#store,
        'unread',
        `Job ${id} (${queue}/${jobName}) timed out in the step ${describedValue(name)}, which accepts ` +
          `${listed(messages)}, but has unread messages named ${listed(unread)}. ` +
          'Unless a later step receives them, check the names that you pass to send.',
        JSON.stringify([queue, jobName, unread]),
      );
    }
    this.#unread.clear();
  }
}

function listed(names: readonly string[]): string {
  const first = names.slice(0, LISTED_NAMES_MAX).map(describedValue).join(', ');
  return names.length > LISTED_NAMES_MAX ? `${first} and others` : first;
}
