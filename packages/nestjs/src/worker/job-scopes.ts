import { type JobContext, type JobFacts, type Worker, type WorkerEvents } from '@holdfast/core';
import { attemptsOfCall, type Call } from '../processor/job-arguments.js';
import { JobScope } from '../processor/job-scope.js';

/**
 * Whether an event is the last one of its attempt. After `leaseLost` and `cancelled`, the handler may still be running.
 * The table is exhaustive, because a missing final event would leak the attempt's scope.
 */
export const ENDS_ATTEMPT: Record<keyof WorkerEvents, (event: never) => boolean> = {
  started: () => false,
  completed: () => true,
  failed: () => true,
  dead: ({ outsideHandler }: WorkerEvents['dead']) => !outsideHandler,
  progress: () => false,
  stepFailed: () => false,
  cancelled: () => true,
  expired: () => false,
  released: () => true,
  runaway: () => false,
  runawayEnded: () => false,
  leaseLost: () => true,
  blocked: () => false,
  stale: () => true,
  error: ({ during }: WorkerEvents['error']) => during === 'settle',
};

export const WORKER_EVENTS = Object.keys(ENDS_ATTEMPT) as (keyof WorkerEvents)[];

/** The scopes of one worker's running attempts, kept so that hooks can share them. */
export class JobScopes {
  readonly #open = new Map<string, JobScope>();
  /** The attempts whose handler or step callbacks keep running. Their scopes are needed for `runawayEnded`. */
  readonly #runaways = new Map<string, { readonly scope: JobScope; count: number }>();

  /** The `started` hooks of attempts that have not entered their scope yet. */
  readonly #starting = new Map<string, (() => void)[]>();

  get size(): number {
    return new Set([...this.#open.keys(), ...this.#runaways.keys()]).size;
  }

  begin(...call: Call): JobScope {
    const scope = new JobScope(...call);
    for (const [, { token }] of attemptsOfCall(...call)) this.#open.set(token, scope);
    return scope;
  }

  /** Gives one job of a chunk a scope of its own, unless its attempt has ended. */
  fork({ token }: JobContext): JobScope {
    const scope = this.#open.get(token)?.fork();
    if (scope !== undefined) this.#open.set(token, scope);
    return scope ?? new JobScope();
  }

  /** Defers a `started` hook, because the worker emits that event before the attempt's scope exists. */
  onEnter({ token }: JobFacts, hook: () => void): void {
    this.#starting.set(token, [...(this.#starting.get(token) ?? []), hook]);
  }

  entered(...call: Call): void {
    for (const [, { token }] of attemptsOfCall(...call)) {
      for (const hook of this.#starting.get(token) ?? []) hook();
      this.#starting.delete(token);
    }
  }

  /** Creates a scope if there is none: a job with an unreadable payload skips its handler but still triggers hooks. */
  of(job: JobFacts): JobScope {
    return this.#open.get(job.token) ?? this.#runaways.get(job.token)?.scope ?? new JobScope(job);
  }

  /** Drops each scope after its attempt's last event. Call it after all other listeners have been added. */
  forgetEnded(worker: Worker): void {
    for (const name of WORKER_EVENTS) {
      worker.on(name, (event) => {
        const token = event.job?.token;
        if (token === undefined || !ENDS_ATTEMPT[name](event as never)) return;
        this.#starting.delete(token);
        this.#open.delete(token);
      });
    }
    worker.on('runaway', ({ job }) => {
      this.#runaways.set(job.token, { scope: this.of(job), count: (this.#runaways.get(job.token)?.count ?? 0) + 1 });
    });
    worker.on('runawayEnded', ({ job }) => {
      if (--this.#runaways.get(job.token)!.count === 0) this.#runaways.delete(job.token);
    });
  }
}
