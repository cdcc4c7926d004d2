import type { ListenedEvent } from '@holdfast/contract/internal';
import type { ContextRunner } from '../runtime/context-runner.js';
import { logLine, logStack } from '../runtime/log-text.js';
import { JobLog } from './logging/job-log.js';
import { RepeatLog } from './logging/repeat-log.js';
import type { WorkerEmitter } from './worker-events.js';
import type { WorkerPlan } from './worker-options.js';

/** What runs a worker. A framework listens to every event itself, so only it knows which ones the application wants. */
export interface WorkerHost {
  readonly log: JobLog;
  listensTo(event: ListenedEvent): boolean;
  close?(): void;
}

/** The host of a worker without a framework. It writes the failures that have no listener to standard error. */
export class PlainHost implements WorkerHost {
  readonly log: JobLog;
  readonly #events: WorkerEmitter;
  readonly #repeats: RepeatLog;

  constructor({ queues, clock }: WorkerPlan, events: WorkerEmitter, runInContext: ContextRunner) {
    this.#events = events;
    this.#repeats = new RepeatLog(clock, runInContext);
    this.log = new JobLog(queues.join(', '), { debug() {}, log: print, warn: print, error: print }, this.#repeats);
    this.log.followFailures((event, write) => events.setDefault(event, write));
  }

  listensTo(event: ListenedEvent): boolean {
    return this.#events.hasListeners(event);
  }

  close(): void {
    this.#repeats.close();
  }
}

/** Unlike a write to `process.stderr`, `console.error` does not end the process if the reader of a pipe has gone. */
function print(line: string, stack?: string): void {
  console.error(`[Holdfast] ${logLine(line)}${stack === undefined ? '' : `\n${logStack(stack)}`}`);
}
