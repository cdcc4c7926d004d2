import { AsyncResource } from 'node:async_hooks';
import { type JobHeaders } from '@holdfast/contract';
import { type Job, type JobContext, type JobFacts } from '@holdfast/core';
import { asCallingListener, runInFreshContext } from '@holdfast/core/internal';
import { type ContextId, ContextIdFactory, type ModuleRef } from '@nestjs/core';

/** The value of `@Inject(REQUEST)` during a job, and the request that a `ContextIdStrategy` receives. */
export class JobRequest {
  readonly type = 'holdfast';
  /** Absent for a chunk, whose jobs may belong to different tenants, and for events without a job. */
  readonly job?: Job | JobFacts;
  /** The jobs of a call to a handler of chunks. */
  readonly chunk?: readonly Job[];
  /** Absent in a hook for a job whose handler never ran. */
  readonly context?: JobContext;
  /**
   * The job's headers, or an empty object for a chunk. Always present, so that strategies that read request headers
   * also work for jobs.
   */
  readonly headers: JobHeaders;

  constructor(job: Job | Job[] | JobFacts | undefined, context: JobContext | undefined) {
    if (Array.isArray(job)) this.chunk = job;
    else if (job !== undefined) this.job = job;
    if (context !== undefined) this.context = context;
    this.headers = this.job?.headers ?? {};
  }
}

/** The injection scope and async context of one handler call, shared by the hooks of its jobs. */
export class JobScope {
  readonly #job: Job | Job[] | JobFacts | undefined;
  readonly #context: JobContext | undefined;
  #ids: { plain?: ContextId; durable?: ContextId } = {};
  #entered: AsyncResource | undefined;

  constructor(job?: Job | Job[] | JobFacts, context?: JobContext) {
    this.#job = job;
    this.#context = context;
  }

  /** The context id for this attempt's request-scoped providers. Created on first use. */
  contextId(isDurable: boolean, moduleRef: ModuleRef): ContextId {
    if (isDurable) {
      this.#ids.durable ??= this.#makeContextId(true, moduleRef);
      return this.#ids.durable;
    }
    this.#ids.plain ??= this.#makeContextId(false, moduleRef);
    return this.#ids.plain;
  }

  /** Returns a scope with the same request-scoped providers, and no async context yet. */
  fork(): JobScope {
    const scope = new JobScope(this.#job, this.#context);
    scope.#ids = this.#ids;
    return scope;
  }

  /** Captures the current async context, with which each hook later starts. */
  enter(): void {
    this.#entered = new AsyncResource('HoldfastJob');
  }

  run<Result>(hook: () => Result): Result {
    return runInFreshContext(asCallingListener(hook), this.#entered);
  }

  /** As in Nest's HTTP requests, durable providers see only the strategy's payload, because jobs share them. */
  #makeContextId(isDurable: boolean, moduleRef: ModuleRef): ContextId {
    const request = new JobRequest(this.#job, this.#context);
    const contextId: ContextId = ContextIdFactory.getByRequest(request);
    const isShared = isDurable && contextId.getParent !== undefined;
    const seen = isShared ? contextId.payload : Object.assign(request, contextId.payload);
    moduleRef.registerRequestByContextId(seen, contextId);
    return contextId;
  }
}
