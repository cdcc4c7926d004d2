import type { JobStore, QueueSummary } from '@holdfast/contract';
import { isInternalQueue, knowsWorkers, realTime } from '@holdfast/contract/internal';
import { isIdle, PassLoop, periodicPass, presentWorkers, systemClock } from '@holdfast/core/internal';
import type { Logger } from '@nestjs/common';
import type { ConnectionSettings } from '../queue/connection-settings.js';

const INTERVAL_MS = 60_000;
const NAMES_MAX = 10;

interface CheckedConnection {
  readonly store: JobStore;
  readonly logger: Logger;
  readonly settings: ConnectionSettings;
}

/** Warns about what a deployment can leave behind: jobs that no process handles, and undeclared settings. */
export class QueueChecks {
  readonly #connection: CheckedConnection;
  readonly #loop: PassLoop;
  readonly #processed = new Set<string>();
  readonly #backlogChecks = new Map<() => Promise<void>, string>();
  #reported: ReadonlySet<string> = new Set();

  constructor(connection: CheckedConnection) {
    this.#connection = connection;
    const pass = periodicPass('queue checks', INTERVAL_MS, () => this.#check());
    this.#loop = new PassLoop(pass, { store: connection.store, clock: systemClock });
  }

  /** Adds a queue for which this process has a worker. */
  addProcessed(queueName: string): void {
    this.#processed.add(queueName);
    void this.#connection.settings.publishProcessed(queueName);
    // The next check repeats this, and reports a failure.
    this.#connection.settings.warnOfUndeclared([queueName]).catch(() => {});
  }

  /**
   * Adds a check that runs only while the queue has ready jobs, so that idle queues cost no queries of their own.
   * @returns a function that removes it
   */
  onBacklog(queueName: string, check: () => Promise<void>): () => void {
    this.#backlogChecks.set(check, queueName);
    return () => void this.#backlogChecks.delete(check);
  }

  /** A read-only view is not checked, because it does not know the workers. */
  start(): void {
    if (this.#connection.store.capabilities.readOnly !== undefined) return;
    void this.#loop.start(INTERVAL_MS);
  }

  stop(): void {
    this.#loop.stop();
  }

  async #check(): Promise<void> {
    const { store, logger, settings } = this.#connection;
    const queues = await store.queues();
    const unhandled = await this.#findUnhandled(queues, realTime.now());
    const added = unhandled.filter(({ name }) => !this.#reported.has(name));
    this.#reported = new Set(unhandled.map(({ name }) => name));
    if (added.length > 0) logger.warn(describeUnhandled(added));
    await settings.warnOfUndeclared([...this.#processed]);
    const backlogs = new Set(queues.filter(({ counts }) => counts.ready > 0).map(({ name }) => name));
    for (const [check, queueName] of this.#backlogChecks) if (backlogs.has(queueName)) await check();
  }

  async #findUnhandled(queues: readonly QueueSummary[], nowMs: number): Promise<QueueSummary[]> {
    const { store } = this.#connection;
    if (!knowsWorkers(store)) return [];
    const idle = queues.filter(
      (queue) => isIdle(queue, nowMs) && !isInternalQueue(queue.name) && !this.#processed.has(queue.name),
    );
    const workers = idle.length === 0 ? [] : await store.workers();
    return idle.filter(({ name }) => presentWorkers(workers, name, nowMs).length === 0);
  }
}

function describeUnhandled(queues: readonly QueueSummary[]): string {
  const listed = queues
    .slice(0, NAMES_MAX)
    .map(({ name, counts }) => `${JSON.stringify(name)} (${counts.ready} ready)`);
  if (queues.length > NAMES_MAX) listed.push(`and ${queues.length - NAMES_MAX} more`);
  return (
    `Jobs are waiting in queues that no running process handles: ${listed.join(', ')}. Start their processors or, ` +
    'if a queue was renamed or removed, transfer or cancel its jobs.'
  );
}
