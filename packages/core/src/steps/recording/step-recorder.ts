import { type JobStep, type JobTimeoutError, type NewJob, Snooze, StepUsageError } from '@holdfast/contract';
import { hashOf, STEPS_NAMESPACE, stepKeys, storeTime } from '@holdfast/contract/internal';
import { describedValue, STORE_LIMITS } from '@holdfast/contract/rules';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { toJobError } from '../../errors/job-error.js';
import type { SpawnedJob } from '../../flows/spawned-members.js';
import { type RuleReader, readRules } from '../../queue-rules/rule-table.js';
import { warnOnce } from '../../runtime/warn-once.js';
import { errorProperties } from '../handler/error-copies.js';
import type {
  AroundStep,
  LiftedPin,
  OpenedStep,
  StepBackend,
  StepFailure,
  StepStatus,
  StepTransactions,
} from '../handler/step-backend.js';
import type { ReceiveOptions } from '../step.js';
import { stepRuns } from '../step-runs.js';
import { Journal, type StepChange } from '../storage/journal.js';
import {
  DAY_MS,
  encodeValue,
  fromStored,
  hasCallback,
  hasEnded,
  isReplayed,
  positionOf,
  recordWrite,
  STEP_LIMITS,
  type StepRecord,
  type StoredValue,
  type Waiter,
} from '../storage/step-records.js';
import { checkedStepStore, type StepStore } from '../storage/step-store.js';
import { workIdOf } from '../work-ids.js';
import { failureFields, planFinal, planUnpin } from './failures.js';
import { lastRedrive, planRetry, planSpawn } from './spawn.js';
import type { StepAttempt, StepParts } from './step-parts.js';
import { asMisuse, codeOf, StoreCalls } from './store-calls.js';
import { planReceive, planSleep, type WaitContext } from './waits.js';

const FULL_STORE_WAIT_MS = 30_000;
/** On a full disk, a loop gives up its worker after this much, so that it does not use up the reserve. */
const FULL_STORE_BYTES_MAX = 64 * 1024;

type Plan<Args extends unknown[] = []> = (
  step: StepRecord,
  ...args: Args
) => Promise<StepChange | undefined> | StepChange | undefined;

/** The part of `StepBackend` that converts values. Those of spawned jobs follow the rules of their own queues. */
class StepValues {
  readonly #codec: PayloadCodec;
  readonly #read: RuleReader;
  #latest: { readonly queue: string; readonly rules: ReturnType<RuleReader> } | undefined;

  constructor(codec: PayloadCodec, read: RuleReader) {
    this.#codec = codec;
    this.#read = read;
  }

  encode(value: unknown, path: string, bytesMax?: number): StoredValue {
    return encodeValue(this.#codec, value, path, bytesMax);
  }

  async encodeJob(job: NewJob, value: unknown, path: string): Promise<NewJob> {
    const rules = await this.#rulesOf(job.queue);
    const payload = fromStored(encodeValue(rules.codec(this.#codec), value, path, STORE_LIMITS.payloadBytesMax));
    await rules.checkSchema(job.name, value, path);
    return rules.withDefaults({ ...job, payload });
  }

  decode(value: StoredValue, queue?: string): unknown {
    if (queue === undefined) return this.#codec.decode(fromStored(value));
    return this.#rulesOf(queue).then((rules) => rules.codec(this.#codec).decode(fromStored(value)));
  }

  /** The jobs of a spawn usually share a queue. */
  #rulesOf(queue: string): ReturnType<RuleReader> {
    if (this.#latest?.queue !== queue) this.#latest = { queue, rules: this.#read(queue) };
    return this.#latest.rules;
  }
}

/** Reads and records the steps of one attempt, on the worker's thread. */
export class StepRecorder extends StepValues implements StepBackend {
  readonly #attempt: StepAttempt;
  readonly #parts: StepParts;
  readonly #store: StepStore;
  readonly #journal: Journal;
  readonly #calls: StoreCalls;
  /** The steps whose callbacks have started, and have no outcome yet. */
  readonly #running = new Set<string>();
  /** The initial records of the steps that this attempt has started. */
  readonly #started = new Map<string, StepRecord>();
  #loaded: Promise<void> | undefined;
  #isReplaceable: boolean | undefined;
  #count = 0;
  #order = 0;
  #position = 0;

  constructor(attempt: StepAttempt, parts: StepParts) {
    super(parts.codec, (queue) => this.#calls.retrying(queue, () => readRules(this.#store, queue)));
    this.#attempt = attempt;
    this.#parts = parts;
    // Checked by the first step, so that merely reading `step` works on any store.
    this.#store = parts.store as StepStore;
    this.#journal = new Journal(this.#store, parts.clock, attempt.leased, attempt.startedAtMs);
    this.#calls = new StoreCalls(parts.clock, attempt, (error) => parts.reportError(error, 'step', attempt.eventJob));
  }

  readonly around: AroundStep = (step, work) => {
    if (hasCallback(step)) this.#running.add(step.name);
    return this.#attempt.call.aroundStep?.(step, work) ?? work();
  };

  get blockedMs(): number {
    return this.#calls.blockedMs;
  }

  get transactions(): StepTransactions | undefined {
    if (this.#store.capabilities.kind === 'log') return undefined;
    return { record: this.#recordIn.bind(this), check: this.#checkTransaction.bind(this) };
  }

  async open(name: string, kind: JobStep['kind'], parent: string | undefined): Promise<OpenedStep> {
    this.#loaded ??= this.#calls.retrying(name, () => this.#load());
    await this.#loaded;
    const {
      kind: recordedKind,
      state,
      isFinal,
      jobTimedOut,
    } = this.#journal.get(name) ?? this.#start(name, kind, parent);
    if (recordedKind !== kind) {
      throw new StepUsageError(name, `was recorded as step.${recordedKind}, but is now step.${kind}. Rename it.`);
    }
    if ((state === 'failed' && !isFinal) || jobTimedOut)
      await this.#calls.retrying(name, () => this.#resetIfRedriven(name));
    if (kind === 'spawn' && state === 'completed') await this.#calls.retrying(name, () => this.#reopenIfRedriven(name));
    if (!isReplayed(this.#current(name))) {
      if (this.#mayHaveLostLease) await this.#calls.retrying(name, () => this.#confirmLease());
      if (hasCallback({ kind }) && parent === undefined) this.#checkHandover();
    }
    const { workId } = this.#journal;
    const key = workId === undefined ? this.#keyOf(name) : hashOf(workId, name);
    return { key, defaults: this.#parts.steps, ...this.#status(name) };
  }

  async checkpoint(name: string, cursor: StoredValue | undefined): Promise<void> {
    await this.#record(name, { state: 'started', cursor });
    if (this.#journal.writtenBytes >= FULL_STORE_BYTES_MAX && this.#store.health?.().status === 'full')
      throw new Snooze(FULL_STORE_WAIT_MS, 'The disk is full.');
  }

  async pin(names: readonly string[], next: string | undefined): Promise<void> {
    await Promise.all(
      names.map((name) => this.#change(name, (step) => (step.pin ? undefined : { step: { ...step, pin: { next } } }))),
    );
  }

  async unpin(pins: readonly LiftedPin[]): Promise<void> {
    const lift = (pin: LiftedPin) =>
      this.#change(pin.name, (step) => planUnpin(step, pin, this.#journal, (problem) => this.warn(pin.name, problem)));
    await Promise.all(pins.map(lift));
  }

  async finalize(names: readonly string[]): Promise<void> {
    const plan = (step: StepRecord | undefined) => planFinal(step, this.#journal.nowMs);
    await Promise.all(names.map((name) => this.#calls.retrying(name, () => this.#journal.update(name, plan))));
    // A spawn can be too large to write again, so the start of the step after it is recorded instead.
    if (!names.some((name) => this.#current(name).outcomes)) return;
    const unrecorded = [...this.#started.keys()].filter((name) => this.#journal.get(name) === undefined);
    await Promise.all(unrecorded.map((name) => this.#change(name, (step) => ({ step }))));
  }

  warn(name: string, problem: string): void {
    const job = this.#attempt.leased;
    warnOnce(this.#store, 'steps', `The step ${describedValue(name)} of ${job.queue}/${job.name} ${problem}`);
  }

  complete(name: string, result: StoredValue | undefined): Promise<StepStatus> {
    if (this.#running.delete(name)) this.#attempt.warnIfAborted(name);
    const endedAtMs = this.#journal.nowMs;
    return this.#record(name, { state: 'completed', endedAtMs, result, cursor: undefined, errorProperties: undefined });
  }

  fail(name: string, { next, ...failure }: StepFailure): Promise<StepStatus> {
    this.#running.delete(name);
    if (failure.failures > (this.#current(name).failures ?? 0)) {
      stepRuns.get(this.#attempt.eventJob)![typeof next === 'object' ? 'retriedFailures' : 'thrownFailures']++;
      this.#parts.onStepFailed(this.#attempt.eventJob, name, { ...failure, next });
    }
    const fields = failureFields(failure, this.#parts.codec);
    if (next === 'rethrow') return this.#record(name, { ...fields, state: 'started' });
    if (next === 'fail') return this.#record(name, { ...fields, state: 'failed', endedAtMs: this.#journal.nowMs });
    return this.#calls
      .retrying(name, () => storeTime(this.#store))
      .then(async (nowMs) => {
        const untilMs = Math.ceil(nowMs + next.retryInMs);
        return { ...(await this.#record(name, { ...fields, state: 'waiting', untilMs })), waitMs: next.retryInMs };
      });
  }

  /** Counts the job's timeout as a failure of each callback that it interrupted. Never rejects. */
  async recordTimeout(timeout: JobTimeoutError): Promise<void> {
    const failure = { error: toJobError(timeout), properties: errorProperties(timeout) };
    const writes = [...this.#running].map((name) => {
      const fields = failureFields(
        { ...failure, failures: (this.#current(name).failures ?? 0) + 1 },
        this.#parts.codec,
      );
      return this.#record(name, { ...fields, state: 'started', jobTimedOut: true });
    });
    await Promise.allSettled(writes);
  }

  sleep(name: string, msOrDate: number | Date): Promise<StepStatus> {
    return this.#wait(name, (step, context) => planSleep(step, msOrDate, context));
  }

  async receive(name: string, options: ReceiveOptions): Promise<StepStatus> {
    const status = await this.#wait(name, (step, context) => planReceive(step, options, context));
    if (status.step.state !== 'waiting') return status;
    // A message that was sent before the waiter was stored has woken nobody.
    return this.#wait(name, async (step, context) => {
      const change = await planReceive(step, options, context);
      return hasEnded(change.step) ? change : undefined;
    });
  }

  spawn(name: string, jobs: readonly SpawnedJob[], stores: readonly object[] = []): Promise<StepStatus> {
    return this.#wait(name, (step, context) => planSpawn(step, jobs, stores, context));
  }

  async #load(): Promise<void> {
    checkedStepStore(this.#store);
    await this.#journal.load();
    if (!this.#journal.hasHead)
      this.#journal.workId = await workIdOf(this.#store, this.#attempt.leased, this.#parts.codec);
    const { steps, earlierRunMs } = this.#journal;
    const facts = { isResumed: steps.length > 0, earlierRunMs, retriedFailures: 0, thrownFailures: 0 };
    stepRuns.set(this.#attempt.eventJob, facts);
    this.#count = steps.length;
    this.#order = Math.max(0, ...steps.map(({ order }) => order));
    this.#position = Math.max(0, ...steps.map(positionOf));
  }

  #start(name: string, kind: JobStep['kind'], parent: string | undefined): StepRecord {
    if (++this.#count > STEP_LIMITS.stepsMax) {
      const problem = `exceeds the limit of ${STEP_LIMITS.stepsMax} steps per job.`;
      throw new StepUsageError(name, `${problem} Use checkpoints in a long loop, or continue in a new job.`);
    }
    const step: StepRecord = {
      name,
      kind,
      parent,
      state: 'started',
      order: ++this.#order,
      startedAtMs: this.#journal.nowMs,
    };
    this.#started.set(name, step);
    return step;
  }

  #current(name: string): StepRecord {
    return this.#journal.get(name) ?? this.#started.get(name)!;
  }

  /** A `spawn` has no deadline, so its job checks once a day in case nothing wakes it. */
  #status(name: string, nowMs = this.#journal.nowMs): StepStatus {
    const step = this.#current(name);
    const { untilMs = nowMs + DAY_MS } = step;
    return step.state === 'waiting' && untilMs > nowMs ? { step, waitMs: untilMs - nowMs } : { step };
  }

  #keyOf(name: string): string {
    return hashOf(this.#attempt.leased.id, this.#journal.identity, name);
  }

  /** A process that was frozen may not know yet that another one has taken the job over. */
  get #mayHaveLostLease(): boolean {
    return this.#attempt.aborted !== undefined || this.#attempt.leaseEndsAtMs <= this.#parts.clock.monotonicMs();
  }

  async #confirmLease(): Promise<void> {
    const attempt = this.#attempt;
    if (attempt.aborted === undefined && this.#mayHaveLostLease) await attempt.extend();
    if (attempt.aborted !== undefined) throw attempt.aborted;
  }

  /** The interruption is set here, because an isolate would return a copy of the error. */
  #checkHandover(): void {
    const { handover, call } = this.#attempt;
    if (handover === undefined) return;
    call.interruption ??= { error: handover };
    throw handover;
  }

  /** Changes a step unless it has ended. */
  #update(name: string, plan: Plan): Promise<void> {
    return this.#journal.update(name, (step = this.#started.get(name)!) => {
      const change = hasEnded(step) ? undefined : plan(step);
      return change instanceof Promise || change?.step.error ? this.#withRedrive(change) : change;
    });
  }

  /** Notes the job's last redrive in a failed step, which the next redrive resets. */
  async #withRedrive(planned: ReturnType<Plan>): Promise<StepChange | undefined> {
    const change = await planned;
    if (change?.step.state !== 'failed' && !change?.step.jobTimedOut) return change;
    return { ...change, step: { ...change.step, redrive: await lastRedrive(this.#store, this.#attempt.leased.id) } };
  }

  #change(name: string, plan: Plan): Promise<StepStatus> {
    return this.#calls.retrying(name, () => this.#update(name, plan)).then(() => this.#status(name));
  }

  #record(name: string, fields: Partial<StepRecord>): Promise<StepStatus> {
    return this.#change(name, (step) => {
      this.#position = Math.max(this.#position + 1, fields.endedAtMs ?? this.#journal.nowMs);
      const position = this.#position === fields.endedAtMs ? undefined : this.#position;
      const renewed = { position, untilMs: undefined, jobTimedOut: undefined };
      // On Node 20, an object literal that starts with a spread and adds properties is much slower than Object.assign.
      return { step: Object.assign({}, step, renewed, fields) };
    });
  }

  #wait(name: string, plan: Plan<[WaitContext]>): Promise<StepStatus> {
    const [store, job] = [this.#store, this.#attempt.leased];
    const { identity, firstQueue } = this.#journal;
    return this.#calls.retrying(name, async () => {
      const nowMs = await storeTime(store);
      try {
        await this.#update(name, (step) =>
          plan(step, { store, job, identity, firstQueue, nowMs, waiter: () => this.#waiter(nowMs) }),
        );
        return this.#status(name, nowMs);
      } catch (error) {
        if (codeOf(error) !== 'STORE_FULL') throw error;
        // Nothing would be repeated, and the slot is needed for the jobs that free space.
        this.#parts.reportError(error, 'step', this.#attempt.eventJob);
        return { step: this.#current(name), waitMs: FULL_STORE_WAIT_MS };
      }
    });
  }

  async #waiter(atMs: number): Promise<Waiter> {
    const { id: jobId } = this.#attempt.leased;
    this.#isReplaceable ??= (await this.#store.job(jobId))?.dedupeKey !== undefined;
    return { jobId, atMs, identity: this.#isReplaceable ? this.#journal.identity : undefined };
  }

  async #resetIfRedriven(name: string): Promise<void> {
    const redrive = await lastRedrive(this.#store, this.#attempt.leased.id);
    await this.#journal.update(name, (step) => {
      if (
        (step?.state !== 'failed' && !step?.jobTimedOut) ||
        step.isFinal ||
        redrive === undefined ||
        redrive === step.redrive
      )
        return undefined;
      const { kind, parent, order, startedAtMs, cursor } = step;
      return { step: { name, kind, parent, state: 'started', order, startedAtMs, cursor } };
    });
  }

  #reopenIfRedriven(name: string): Promise<void> {
    return this.#journal.update(name, (step) =>
      planRetry(step, this.#journal.steps, this.#attempt.leased.id, this.#store),
    );
  }

  /** The entry outlasts the step, so that a late transaction of an earlier lease still conflicts with it. */
  async #recordIn(name: string, result: StoredValue | undefined, transaction: unknown): Promise<void> {
    await this.#confirmLease();
    // The transaction may commit even after the job has timed out.
    this.#running.delete(name);
    const record = { jobId: this.#attempt.leased.id, atMs: this.#journal.nowMs, result };
    const write = { ...recordWrite(stepKeys.transaction(this.#keyOf(name)), record), ifVersion: null };
    const { outcome } = await this.#store.commit({ writes: [write] }, { transaction }).catch((error) => {
      throw asMisuse(name, error);
    });
    if (outcome === 'conflict') throw new Error(`The step ${describedValue(name)} is already recorded. Roll back.`);
  }

  /** The step is stored before its callback runs, so that a job with a committed transaction always has a head. */
  async #checkTransaction(name: string): Promise<StepStatus> {
    const query = { namespace: STEPS_NAMESPACE, keys: [stepKeys.transaction(this.#keyOf(name))] };
    const [entry] = (await this.#calls.retrying(name, () => this.#store.entries(query))).entries;
    if (entry !== undefined) return this.complete(name, JSON.parse(entry.value).result);
    return this.#journal.get(name) === undefined ? this.#record(name, {}) : this.#status(name);
  }
}
