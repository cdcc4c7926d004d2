import {
  CancelJob,
  type Clock,
  type JobError,
  type JobStep,
  RateLimited,
  RetryAfter,
  Snooze,
  StepFailedError,
  StepUsageError,
} from '@holdfast/contract';
import { hashOf } from '@holdfast/contract/internal';
import { backoffMs, checkText, describedValue } from '@holdfast/contract/rules';
import { isCausedByAbort, isUnrecoverable } from '../../errors/handler-errors.js';
import { toJobError } from '../../errors/job-error.js';
import type { JobDraft } from '../../flows/producer/draft.js';
import type { PlainDraft, ReceiveOptions, Step, StepOptions, StepRun, StepTransaction } from '../step.js';
import { fromStored, hasEnded, STEP_LIMITS, type StepRecord, type StoredValue } from '../storage/step-records.js';
import type { HandlerCall } from './handler-call.js';
import {
  checkCallback,
  checkedPolicy,
  checkReceive,
  checkSleep,
  encodeSpawned,
  type RetryPolicy,
} from './step-arguments.js';
import type { StepBackend, StepFailure, StepStatus } from './step-backend.js';
import { StepTracker } from './step-tracker.js';

type Drafts = readonly (JobDraft | PlainDraft)[];
type Opened = Awaited<ReturnType<StepBackend['open']>>;

interface RunnerParts {
  readonly backend: StepBackend;
  readonly call: HandlerCall;
  readonly clock: Clock;
  readonly context: { readonly signal: AbortSignal };
}

/** Returns the `step` of a handler's context. Its methods can be destructured. */
export function createStep(parts: RunnerParts): Step {
  const runner = new StepRunner(parts);
  return {
    run: runner.run.bind(runner),
    transaction: runner.transaction.bind(runner),
    sleep: runner.sleep.bind(runner),
    receive: runner.receive.bind(runner),
    spawn: runner.spawn.bind(runner),
  } as Step;
}

/** Runs the steps of one attempt where its handler runs, which may be an isolate. */
class StepRunner {
  readonly #backend: StepBackend;
  readonly #context: RunnerParts['context'];
  readonly #tracker: StepTracker;
  /** The steps that have thrown `StepFailedError` in this attempt. */
  readonly #failed: string[] = [];
  /** The steps that have thrown their callback's error. Waiting makes those final: a resumption is not a retry. */
  readonly #rethrown: string[] = [];
  /** Stacks are not recorded, so only the attempt in which a step fails can show one. */
  readonly #stacks = new Map<string, string | undefined>();

  constructor({ backend, call, clock, context }: RunnerParts) {
    this.#backend = backend;
    this.#context = context;
    this.#tracker = new StepTracker(call, clock, context);
  }

  run(name: string, callback: (run: StepRun) => unknown, options?: StepOptions): Promise<unknown> {
    const caught = [...this.#rethrown];
    return this.#step(name, 'run', async ({ key, ...opened }) => {
      const policy = await this.#checked(name, 'is invalid', () => {
        checkCallback(callback);
        return checkedPolicy(options);
      });
      let status: StepStatus = opened;
      while (!hasEnded(status.step)) {
        if (status.waitMs !== undefined) {
          await this.#finalize(caught);
          await this.#tracker.pause(name, status.waitMs);
        }
        const allowReplays = this.#tracker.mark();
        status = await this.#attempt(status.step, key, callback, policy);
        if (!hasEnded(status.step)) allowReplays();
      }
      return status;
    });
  }

  transaction(name: string, callback: (run: StepTransaction) => unknown): Promise<unknown> {
    return this.#step(name, 'transaction', async ({ key, step }) => {
      await this.#checked(name, 'is invalid', () => checkCallback(callback));
      const transactions =
        this.#backend.transactions ??
        this.#misused(name, 'needs the PostgreSQL or MySQL store, and a handler that is not isolated. Use step.run.');
      const earlier = await transactions.check(name).catch(this.#tracker.interrupt);
      if (hasEnded(earlier.step)) return earlier;
      let isRecorded = false;
      const record: StepTransaction['record'] = async (value, options) => {
        const transaction = options?.transaction ?? this.#misused(name, 'must call record(value, { transaction }).');
        isRecorded = true;
        await transactions.record(name, await this.#encode(name, value, 'result'), transaction).catch((error) => {
          if (error instanceof StepUsageError) this.#tracker.interrupt(error);
          throw error;
        });
        return { recorded: value };
      };
      const [ending] = await Promise.allSettled([this.#backend.around(step, async () => callback({ key, record }))]);
      // A commit can succeed although its caller gets an error, so the store decides.
      const status = await transactions.check(name).catch(this.#tracker.interrupt);
      if (hasEnded(status.step)) return status;
      if (ending.status === 'rejected') return this.#fail(step, key, ending.reason);
      if (!isRecorded) this.#misused(name, 'returned without calling record(). Await it inside the transaction.');
      return this.#fail(step, key, new Error(`The transaction of the step ${describedValue(name)} was not committed.`));
    });
  }

  sleep(name: string, msOrDate: number | Date): Promise<unknown> {
    return this.#step(name, 'sleep', async ({ step }) => {
      await this.#checked(name, 'is invalid', () => checkSleep(msOrDate));
      return this.#wait(step, () => this.#backend.sleep(name, msOrDate));
    });
  }

  receive(name: string, options: ReceiveOptions): Promise<unknown> {
    return this.#step(name, 'receive', async ({ step }) => {
      await this.#checked(name, 'is invalid', () => checkReceive(options));
      return this.#wait(step, () => this.#backend.receive(name, options));
    });
  }

  spawn(name: string, drafts: Drafts): Promise<unknown> {
    const work = async ({ step }: Opened): Promise<StepStatus> => {
      if (step.flowId !== undefined) return this.#wait(step, () => this.#backend.spawn(name, []));
      const jobs = await this.#checked(name, 'is invalid', () => encodeSpawned(drafts, this.#backend));
      const stores = new Set(drafts.flatMap((draft) => ('store' in draft ? [draft.store] : [])));
      return this.#wait(step, () => this.#backend.spawn(name, jobs, [...stores]));
    };
    return this.#step(name, 'spawn', work, drafts);
  }

  /** Replays a step that has ended, and otherwise calls `work` to end it. */
  #step(
    name: string,
    kind: JobStep['kind'],
    work: (opened: Opened) => Promise<StepStatus>,
    drafts?: Drafts,
  ): Promise<unknown> {
    const failed = [...this.#failed];
    return this.#tracker.track(name, kind, async () => {
      await this.#checked(name, 'is invalid', () => checkText('name', name, STEP_LIMITS.nameBytesMax));
      const opened = await this.#backend.open(name, kind).catch(this.#tracker.interrupt);
      this.#tracker.throwIfInterrupted();
      if (hasEnded(opened.step)) return this.#resultOf(opened.step, drafts);
      await this.#finalize(failed);
      return this.#resultOf((await work(opened)).step, drafts);
    });
  }

  /** An error that has ended the handler was not caught. */
  async #finalize(names: readonly string[]): Promise<void> {
    if (names.length > 0 && !this.#tracker.hasThrown)
      await this.#backend.finalize(names).catch(this.#tracker.interrupt);
  }

  async #resultOf(
    { name, kind, state, error, result, message, outcomes }: StepRecord,
    drafts?: Drafts,
  ): Promise<unknown> {
    if (state === 'failed') {
      this.#failed.push(name);
      throw new StepFailedError(name, fromJobError(error!, this.#stacks.get(name)));
    }
    if (outcomes !== undefined) {
      return Promise.all(
        outcomes.map(async (one, index) =>
          'result' in one ? { ...one, result: await this.#decode(name, one.result, drafts?.[index]) } : { ...one },
        ),
      );
    }
    const value = await this.#decode(name, result);
    return kind === 'receive' && message !== undefined ? { name: message, payload: value } : value;
  }

  async #wait(step: StepRecord, wait: () => Promise<StepStatus>): Promise<StepStatus> {
    await this.#finalize(this.#rethrown);
    const status = await this.#backend.around(step, wait).catch(this.#tracker.interrupt);
    return status.waitMs === undefined ? status : this.#tracker.suspend(step.name, status.waitMs);
  }

  async #attempt(
    step: StepRecord,
    key: string,
    callback: (run: StepRun) => unknown,
    policy?: RetryPolicy,
  ): Promise<StepStatus> {
    const { name } = step;
    const cursor = await this.#decode(name, step.cursor);
    const checkpoint = async (value: unknown): Promise<void> => {
      await this.#backend.checkpoint(name, await this.#encode(name, value, 'cursor')).catch(this.#tracker.interrupt);
      this.#tracker.throwIfAborted();
    };
    let result: unknown;
    try {
      result = await this.#backend.around(step, async () => callback({ key, cursor, checkpoint }));
    } catch (thrown) {
      return this.#fail(step, key, thrown, policy);
    }
    return this.#backend.complete(name, await this.#encode(name, result, 'result')).catch(this.#tracker.interrupt);
  }

  /** Records an error of a callback. @throws that error, unless the step handles it itself */
  async #fail(step: StepRecord, key: string, thrown: unknown, policy?: RetryPolicy): Promise<StepStatus> {
    this.#tracker.throwIfInterrupted();
    if (isCausedByAbort(thrown, this.#context.signal.reason)) this.#tracker.interrupt(thrown);
    if ([Snooze, RateLimited, CancelJob].some((control) => thrown instanceof control)) throw thrown;
    const [error, failures] = [toJobError(thrown), (step.failures ?? 0) + 1];
    const next = policy === undefined ? 'rethrow' : nextAfter(thrown, failures, policy, key);
    this.#stacks.set(step.name, error.stack);
    const status = await this.#backend.fail(step.name, { error, failures, next }).catch(this.#tracker.interrupt);
    if (next !== 'rethrow' || hasEnded(status.step)) return status;
    this.#rethrown.push(step.name);
    throw thrown;
  }

  #encode(name: string, value: unknown, path: string): Promise<StoredValue> | undefined {
    if (value === undefined) return undefined;
    return this.#checked(name, 'has a value that cannot be stored', () => this.#backend.encode(value, path));
  }

  #decode(name: string, value: StoredValue | undefined, draft?: Drafts[number]): Promise<unknown> | undefined {
    if (value === undefined) return undefined;
    const codec = draft !== undefined && 'codec' in draft ? draft.codec : undefined;
    const decode = (): unknown => (codec ? codec.decode(fromStored(value)) : this.#backend.decode(value));
    return this.#checked(name, 'has a value that cannot be decoded', decode);
  }

  /** Treats any error of `check` as misuse. */
  async #checked<Result>(name: string, problem: string, check: () => Result | Promise<Result>): Promise<Result> {
    try {
      return await check();
    } catch (error) {
      return this.#misused(name, `${problem}: ${toJobError(error).message}`);
    }
  }

  #misused(name: string, problem: string): never {
    return this.#tracker.interrupt(new StepUsageError(name, problem));
  }
}

function nextAfter(thrown: unknown, failures: number, policy: RetryPolicy, key: string): StepFailure['next'] {
  if (isUnrecoverable(thrown) || failures >= (policy.maxAttempts ?? Number.POSITIVE_INFINITY)) return 'fail';
  if (thrown instanceof RetryAfter) return { retryInMs: thrown.delayMs };
  // Jitter that derives from the key differs between jobs, but is repeatable in tests.
  let draws = 0;
  const fraction = (): number => Number.parseInt(hashOf(key, failures, draws++).slice(0, 8), 16) / 2 ** 32;
  return { retryInMs: backoffMs(policy.backoff, failures, { fraction }) };
}

function fromJobError({ class: name, message }: JobError, stack = `${name}: ${message}`): Error {
  return Object.assign(new Error(message), { name, stack });
}
