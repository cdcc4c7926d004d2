import { endsWithin } from '../runtime/delays.js';
import type { FlowContext, Handler, Job } from '../worker/handlers/handler.js';
import { HandlerIsolate, type HandlerIsolateOptions } from './handler-isolate.js';

/** An isolate is stopped after being idle for this long. */
const IDLE_MS = 60_000;
/** Time for a graceful exit before the isolate is killed. */
const END_MS = 400;

/**
 * Runs each attempt in an isolate of its own, reusing the most recently used idle one. The pool has no size limit: the
 * worker's concurrency bounds it.
 */
export class IsolatePool {
  readonly #options: HandlerIsolateOptions;
  readonly #all = new Set<HandlerIsolate>();
  readonly #idle: HandlerIsolate[] = [];

  constructor(options: HandlerIsolateOptions) {
    this.#options = options;
  }

  /** Typed for `wrapIsolated`, whose wrappers pass on the context that the worker gave them. */
  readonly handler: Handler = (job, context) => this.#run(job, context as FlowContext);

  /** The number of isolates, busy or idle. */
  get size(): number {
    return this.#all.size;
  }

  /** Stops all isolates, and kills those that do not exit in time. Never rejects. */
  async close(): Promise<void> {
    const all = [...this.#all];
    this.#idle.length = 0;
    await this.#end(all);
  }

  async #end(isolates: readonly HandlerIsolate[]): Promise<void> {
    for (const isolate of isolates) isolate.end();
    const gone = Promise.all(isolates.map((isolate) => isolate.gone));
    if (await endsWithin(this.#options.clock, END_MS, gone)) return;
    for (const isolate of isolates) isolate.kill();
    await gone;
  }

  async #run(job: Job, context: FlowContext): Promise<unknown> {
    const isolate = this.#idle.pop() ?? this.#begin();
    isolate.stopIdling();
    try {
      return await isolate.run(job, context);
    } finally {
      if (isolate.isUsable) this.#park(isolate);
      else void this.#end([isolate]);
    }
  }

  #begin(): HandlerIsolate {
    const isolate = new HandlerIsolate(this.#options);
    this.#all.add(isolate);
    void isolate.gone.then(() => {
      this.#all.delete(isolate);
      const index = this.#idle.indexOf(isolate);
      if (index !== -1) this.#idle.splice(index, 1);
      isolate.stopIdling();
    });
    return isolate;
  }

  #park(isolate: HandlerIsolate): void {
    this.#idle.push(isolate);
    isolate.idleFor(IDLE_MS, () => {
      this.#idle.splice(this.#idle.indexOf(isolate), 1);
      void this.#end([isolate]);
    });
  }
}
