import type { BackgroundTask, BackgroundTasks } from '@holdfast/contract/internal';

/** The stages of maintenance, and whether jobs may wait while one fails. */
const IS_CRITICAL = {
  maintenance: true,
  'lease expiry': true,
  'job expiry': true,
  'replacement of corrected jobs': true,
  'release of deduplicated jobs': true,
  'release of delayed jobs': true,
  'release of limited jobs': true,
  'job counting': false,
  bookkeeping: false,
  retention: false,
  cleanup: false,
  vacuum: false,
} as const;

export type StageName = keyof typeof IS_CRITICAL;

/** Runs each stage of maintenance as a background task of its own, so that one that fails does not stop the others. */
export class SweepStages {
  readonly #tasks: ReadonlyMap<string, BackgroundTask>;
  readonly #errors = new Map<StageName, unknown>();

  constructor(tasks: BackgroundTasks) {
    this.#tasks = new Map(
      Object.entries(IS_CRITICAL).map(([name, critical]) => [name, tasks.create(name, { critical })]),
    );
  }

  /** A stage that failed must run again even if it has no new work, or it would never be seen to recover. */
  hasFailed(name: StageName): boolean {
    return this.#errors.has(name);
  }

  /**
   * @param provesRecovery whether a result shows that an earlier failure is over
   * @returns `undefined` if the stage failed
   */
  async run<Result>(
    name: StageName,
    stage: () => Promise<Result>,
    provesRecovery: (result: Result) => boolean = () => true,
  ): Promise<Result | undefined> {
    const task = this.#tasks.get(name)!;
    try {
      const result = await stage();
      if (!provesRecovery(result)) return result;
      this.#errors.delete(name);
      task.succeeded();
      return result;
    } catch (error) {
      this.#errors.set(name, error);
      task.failed(error);
      return undefined;
    }
  }

  /** Forgets all failures, when another process is responsible for maintenance. */
  reset(): void {
    this.#errors.clear();
    for (const task of this.#tasks.values()) task.reset();
  }

  throwIfFailed(): void {
    for (const error of this.#errors.values()) throw error;
  }
}
