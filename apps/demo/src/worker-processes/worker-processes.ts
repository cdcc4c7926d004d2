import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { type OnModuleDestroy } from '@nestjs/common';
import { type DemoConfig } from '../demo-config.js';

const WORKER_MAIN = new URL('./worker-main.js', import.meta.url);
/** Long enough to see in the dashboard that a process is missing. */
const RESTART_MS = 1_000;

/** What a worker process needs to know. It is passed as JSON in the first argument. */
export interface WorkerSetup {
  readonly config: DemoConfig;
  readonly mailPort: number;
  readonly receiverUrl: string;
}

/** Runs the shop's jobs in other processes and replaces those that are killed, as a process manager would. */
export class WorkerProcesses implements OnModuleDestroy {
  readonly #setup: WorkerSetup;
  readonly #children = new Set<ChildProcess>();
  #isStopping = false;

  private constructor(setup: WorkerSetup) {
    this.#setup = setup;
  }

  /**
   * Starts all processes but the shop's own, and resolves once they have opened the queue.
   *
   * @throws WorkerStartError if one of them exits first
   */
  static async start(setup: WorkerSetup): Promise<WorkerProcesses> {
    const workers = new WorkerProcesses(setup);
    await Promise.all(Array.from({ length: setup.config.processes - 1 }, () => untilOpened(workers.#fork())));
    return workers;
  }

  /** A worker shuts down gracefully when its channel closes, which also happens if the shop is killed. */
  async onModuleDestroy(): Promise<void> {
    this.#isStopping = true;
    const exits = [...this.#children].map((child) => once(child, 'exit'));
    for (const child of this.#children) if (child.connected) child.disconnect();
    await Promise.all(exits);
  }

  #fork(): ChildProcess {
    const child = fork(WORKER_MAIN, [JSON.stringify(this.#setup)], { execArgv: ['--enable-source-maps'] });
    this.#children.add(child);
    child.once('exit', (code, signal) => {
      this.#children.delete(child);
      setTimeout(() => this.#replace(`Worker ${child.pid} ended (${signal ?? `code ${code}`}).`), RESTART_MS).unref();
    });
    return child;
  }

  #replace(cause: string): void {
    if (!this.#isStopping) console.log(`${cause} Started worker ${this.#fork().pid} in its place.`);
  }
}

export class WorkerStartError extends Error {}

function untilOpened(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    // Under `node --watch`, Node sends messages too.
    child.on('message', (message) => message === 'opened' && resolve());
    child.once('exit', () => reject(new WorkerStartError(`Worker ${child.pid} could not start; see its error above.`)));
  });
}
