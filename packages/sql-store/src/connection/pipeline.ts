import { realTime } from '@holdfast/contract/internal';
import type { Queries, StatementName, Statements } from '../statements.js';
import type { CallProgress } from './call-progress.js';

/** A message stays far below MySQL's `max_allowed_packet`, even if every byte is escaped. */
const MESSAGE_BYTES_MAX = 512 * 1024;

export interface PipelineDriver<Statement> {
  readonly begin: readonly Statement[];
  readonly commit: Statement;
  /** What the statement counts towards the size of a message. Infinity if it must be sent alone. */
  bytesOf(statement: Statement): number;
  /** Returns the rows of each statement. The server must run them in order, and none after one that fails. */
  send(statements: readonly Statement[]): Promise<readonly unknown[][]>;
  /** Whether a message that ends with the commit, and failed with this error, has certainly not committed. */
  isUncommitted(error: unknown): boolean | Promise<boolean>;
}

interface Queued<Statement> {
  readonly statement: Statement;
  readonly resolve?: (rows: unknown[]) => void;
  readonly reject?: (error: unknown) => void;
}

/**
 * Sends the statements of one transaction in order, in as few round trips as possible. A message carries the statements
 * that were run in one tick, after the deferred ones. The first error ends the transaction, even if it is caught.
 */
export class Pipeline<Statement> {
  readonly #driver: PipelineDriver<Statement>;
  readonly #progress: CallProgress;
  /** A statement stays here until its response has arrived. */
  readonly #queue: Queued<Statement>[];
  #sending: Promise<void> | undefined;
  #committed: Promise<unknown> | undefined;
  #failure: { readonly error: unknown } | undefined;

  constructor(driver: PipelineDriver<Statement>, progress: CallProgress) {
    this.#driver = driver;
    this.#progress = progress;
    this.#queue = driver.begin.map((statement) => ({ statement }));
  }

  run<Row>(statement: Statement): Promise<Row[]> {
    return new Promise<unknown[]>((resolve, reject) => {
      this.#add({ statement, resolve, reject });
      this.#sending ??= this.#sendAll();
    }) as Promise<Row[]>;
  }

  /** Adds a statement to the next message. If it fails, so does a later statement or the commit. */
  defer(statement: Statement): void {
    this.#add({ statement });
  }

  /** Sends the commit along with the statements of this tick. `complete` reports its result. */
  commit(): void {
    this.#committed ??= this.run(this.#driver.commit);
    this.#committed.catch(() => {});
  }

  /** Runs `work` and commits. If it rejects, nothing is in flight or will be sent, and the caller must roll back. */
  async complete<Result>(work: () => Promise<Result>): Promise<Result> {
    try {
      const result = await work();
      this.commit();
      await this.#committed;
      return result;
    } catch (error) {
      this.#failure ??= { error };
      const known = this.#failure;
      await this.#sending;
      // A message that was still in flight may have lost the connection.
      throw this.#failure === known ? error : this.#failure.error;
    }
  }

  #add(queued: Queued<Statement>): void {
    if (this.#failure !== undefined) throw this.#failure.error;
    if (this.#committed !== undefined) throw new Error('A statement followed the commit of its transaction.');
    this.#queue.push(queued);
  }

  async #sendAll(): Promise<void> {
    await new Promise<void>((resolve) => realTime.nextTick(resolve));
    try {
      while (this.#failure === undefined && this.#queue.some(({ resolve }) => resolve)) {
        const message = this.#nextMessage();
        const results = await this.#send(message);
        for (const [index, { resolve }] of this.#queue.splice(0, message.length).entries()) resolve?.(results[index]!);
      }
    } catch (error) {
      this.#failure = { error };
    }
    if (this.#failure !== undefined) for (const { reject } of this.#queue.splice(0)) reject?.(this.#failure.error);
    this.#sending = undefined;
  }

  #nextMessage(): Statement[] {
    const message: Statement[] = [];
    let bytes = 0;
    for (const { statement } of this.#queue) {
      bytes += this.#driver.bytesOf(statement);
      if (message.length > 0 && bytes > MESSAGE_BYTES_MAX) break;
      message.push(statement);
    }
    return message;
  }

  async #send(message: readonly Statement[]): Promise<readonly unknown[][]> {
    const commits = message.at(-1) === this.#driver.commit;
    if (commits) this.#progress.phase = 'committing';
    try {
      return await this.#progress.send(() => this.#driver.send(message));
    } catch (error) {
      if (commits && message.length > 1 && (await this.#driver.isUncommitted(error))) this.#progress.phase = 'open';
      throw error;
    }
  }
}

/**
 * Starts the calls in order. In one of the store's own transactions they share their round trips, so only the first
 * statement of a call is certain to precede the next call. Elsewhere they run one after another.
 */
export async function together<Results extends unknown[]>(
  connection: { readonly defer?: unknown },
  ...calls: { [Index in keyof Results]: () => Results[Index] | Promise<Results[Index]> }
): Promise<Results> {
  if (connection.defer !== undefined) return (await Promise.all(calls.map(async (call) => call()))) as Results;
  const results: unknown[] = [];
  for (const call of calls) results.push(await call());
  return results as Results;
}

/** Uses `Queries.defer` where it is available. */
export async function runDeferred<Name extends StatementName>(
  queries: Queries,
  name: Name,
  values: Statements[Name]['values'],
): Promise<void> {
  await (queries.defer === undefined ? queries.run(name, values) : queries.defer(name, values));
}

/** Uses `Queries.runAndCommit` where it is available. */
export function runLast<Name extends StatementName>(queries: Queries, name: Name, values: Statements[Name]['values']) {
  return queries.runAndCommit === undefined ? queries.run(name, values) : queries.runAndCommit(name, values);
}
