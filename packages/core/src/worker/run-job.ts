import {
  HoldfastError,
  InvalidArgumentError,
  InvalidPayloadError,
  JobTimeoutError,
  type LeasedJob,
  type Payload,
  PayloadUnsupportedError,
} from '@holdfast/contract';
import { invalidArgument, payloadProblem, tooLarge, visibleHeaders } from '@holdfast/contract/internal';
import { SCHEDULE_HEADER, STORE_LIMITS, scheduleOfHeaders } from '@holdfast/contract/rules';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { type AnySchemas, checkPayload, schemaOf } from '../codecs/schemas.js';
import { encodeWithin, OVERSIZE_FACTOR, OVERSIZED } from '../codecs/size-limit.js';
import { readOr } from '../errors/error-cause.js';
import { WithBullWarnings } from '../options/bull-leftovers.js';
import type { ContextRunner } from '../runtime/context-runner.js';
import type { Writable } from '../runtime/writable.js';
import { SCHEDULE_ID_HEADER } from '../schedules/ticks.js';
import type { StepParts } from '../steps/recording/step-parts.js';
import { WRAPPED } from './chunk-results.js';
import type { Job, StepHandler } from './handler.js';
import type { JobNotes } from './job-notes.js';
import type { LeaseRenewer } from './lease-renewer.js';
import { LostResult, type Outcome, outcomeOfThrow, type Timeout } from './outcome.js';
import { decodePayload } from './read-payload.js';
import type { RerunThrottle } from './rerun-throttle.js';
import { type EndParts, RunEnd } from './run-end.js';
import type { Runaways } from './runaways.js';
import type { RunningJob } from './running-job.js';
import type { Settlement } from './settlement.js';
import type { EventJob } from './worker-events.js';
import type { WorkerPlan } from './worker-options.js';

/** The parts of the worker that an attempt uses. */
export interface RunParts extends EndParts, Pick<StepParts, 'store' | 'steps' | 'namedDelayMs' | 'onStepFailed'> {
  readonly codec: PayloadCodec;
  readonly schemas: AnySchemas | undefined;
  readonly leases: LeaseRenewer;
  readonly notes: JobNotes;
  readonly settlement: Settlement;
  readonly handlerOf: (name: string) => StepHandler;
  readonly runInContext: ContextRunner;
  readonly timeoutMsOf: WorkerPlan['timeoutMsOf'];
  readonly runaways: Runaways;
  readonly retryOnError: boolean;
  readonly throttle: RerunThrottle;
  /** Called when the handler has finished. The outcome may not be stored yet. */
  readonly onHandled: (run: RunningJob, outcome: Outcome) => void;
}

/** Runs one attempt and sends its outcome to the store. RunEnd handles the store's response. Never throws. */
export async function runJob(run: RunningJob, parts: RunParts): Promise<void> {
  try {
    parts.leases.watch();
    const timeout = { job: run.eventJob, timeoutMs: parts.timeoutMsOf(run.leased) };
    const working = work(run, timeout, parts);
    run.work = working;
    const isBounded = Number.isFinite(timeout.timeoutMs);
    const ending = await (isBounded ? parts.runaways.enforceTimeout(run, timeout, working) : working);
    run.chunk?.stopExpecting(run);
    if (run.aborted?.reason === 'timeout') {
      // The recorder attributes the error to the running steps, so it must get the one that is stored.
      const stored = ending.kind === 'failed' && ending.thrown instanceof JobTimeoutError && ending.thrown;
      await run.stepRecorder.recordTimeout(stored || new JobTimeoutError(run.leased.id, timeout.timeoutMs));
    }
    const cleanups = run.cleanUp();
    if (cleanups !== undefined) await cleanups;
    const requested = withRetryPolicy(run.eventJob, ending, parts);
    const outcome = parts.throttle.apply(run.eventJob, requested, run.startedAtMs);
    const ours = run.beginEnding();
    parts.onHandled(run, outcome);
    if (!ours) return parts.onEnded(run);
    // Notes go first, because the store discards them once the lease has ended.
    if (run.hasNotes) await parts.notes.flush(run.chunk?.runs ?? [run]);
    parts.settlement.settle(run.eventJob, outcome, new RunEnd(run, outcome, parts));
  } catch (error) {
    parts.reportError(error, 'settle', run.eventJob);
    parts.onEnded(run);
  }
}

/** Applies `retryOnError` and the job's named backoff function. If that fails, the store computes the delay. */
function withRetryPolicy(job: EventJob, outcome: Outcome, parts: RunParts): Outcome {
  if (outcome.kind !== 'failed' || outcome.next !== 'backoff') return outcome;
  if (!parts.retryOnError && !isCrash(outcome.thrown)) return { ...outcome, next: 'dead' };
  if (job.backoffName === undefined) return outcome;
  const retryInMs = parts.namedDelayMs(job.backoffName, job.attempt, outcome.thrown, job);
  return retryInMs === undefined ? outcome : { ...outcome, next: { retryInMs } };
}

/** Whether the thread or process of an isolated handler has exited. */
function isCrash(thrown: unknown): boolean {
  return readOr(false, () => thrown instanceof HoldfastError && thrown.code === 'HANDLER_ENDED');
}

/** Not async, because two more promises per attempt measurably slow down short jobs. */
function work(run: RunningJob, timeout: Timeout, parts: RunParts): Promise<Outcome> {
  const { leased } = run;
  let job: Job;
  try {
    job = toJob(leased, decodePayload(leased, parts.codec, parts.store), parts.store);
    if (parts.schemas === undefined) run.eventJob.payload = job.payload;
  } catch (thrown) {
    // A retry would fail to decode the same bytes.
    return Promise.resolve({ kind: 'failed', thrown, next: 'dead' });
  }
  const isReady = parts.schemas === undefined && !run.flowReads?.needsPreparation;
  return (isReady ? callHandler : prepareAndCall)(job, run, timeout, parts);
}

async function prepareAndCall(
  job: Writable<Job>,
  run: RunningJob,
  timeout: Timeout,
  parts: RunParts,
): Promise<Outcome> {
  const { leased } = run;
  try {
    const schema = schemaOf(parts.schemas, leased.name);
    if (schema !== undefined) job.payload = await checkPayload(schema, leased.name, job.payload, 'payload');
    run.eventJob.payload = job.payload;
    if (run.flowReads?.needsPreparation) await run.flowReads.prepare(run.log);
  } catch (thrown) {
    // An invalid payload stays invalid. An error in the schema itself may be temporary.
    if (thrown instanceof InvalidPayloadError) return { kind: 'failed', thrown, next: 'dead' };
    return outcomeOfThrow(thrown, run.aborted, timeout);
  }
  return await callHandler(job, run, timeout, parts);
}

function callHandler(job: Job, run: RunningJob, timeout: Timeout, parts: RunParts): Promise<Outcome> {
  return run.call.runThen(
    () => {
      // The attempt may have been aborted while it was prepared, and the job may be running elsewhere.
      if (run.aborted !== undefined) throw run.aborted;
      parts.events.emit('started', { job: run.eventJob });
      return run.chunk?.join(job, run) ?? parts.runInContext(() => parts.handlerOf(job.name)(job, run));
    },
    (hasThrown, value): Outcome => {
      if (hasThrown && value !== undefined && value === run.handover) return { kind: 'released' };
      if (hasThrown) return outcomeOfThrow(value, run.aborted, timeout);
      run.warnIfAborted();
      return value === undefined ? { kind: 'completed' } : complete(run, value, parts);
    },
  );
}

/** The handler succeeded, so a result that cannot be stored is reported as an error but does not cause a retry. */
function complete(run: RunningJob, returned: unknown, parts: RunParts): Outcome {
  const job = run.eventJob;
  try {
    if (returned instanceof LostResult) throw new PayloadUnsupportedError('result', returned.why.replace(/\.$/, ''));
    if (returned === WRAPPED) throw wrappedResult();
    if (returned !== OVERSIZED) run.returned = returned;
    const bytesMax = STORE_LIMITS.resultBytesMax;
    // An isolated handler's result may already have been found too large.
    const result = returned === OVERSIZED ? OVERSIZED : encodeWithin(parts.codec, returned, 'result', bytesMax);
    if (result === OVERSIZED) throw resultTooLarge(job, `more than ${OVERSIZE_FACTOR * bytesMax}`);
    checkResult(job, result);
    // Copy the bytes: the ack is batched, and the codec may reuse or detach its buffer in the meantime.
    return { kind: 'completed', result: typeof result === 'string' ? result : new Uint8Array(result) };
  } catch (error) {
    parts.reportError(error, 'result', job);
    return { kind: 'completed', resultLost: true };
  }
}

/** Checked here because one invalid result would make the store reject the acks of the whole batch. */
function checkResult(job: EventJob, result: Payload): void {
  const problem = payloadProblem(result, Number.POSITIVE_INFINITY);
  if (problem !== undefined) throw invalidArgument({ argument: 'result', path: 'The encoded result' }, problem);
  if (result.length * 3 > STORE_LIMITS.resultBytesMax && Buffer.byteLength(result) > STORE_LIMITS.resultBytesMax) {
    throw resultTooLarge(job, Buffer.byteLength(result));
  }
}

function wrappedResult(): InvalidArgumentError {
  return new InvalidArgumentError(
    'result',
    'An interceptor or around changed the results of a chunk into another kind of value. Return an array with an item ' +
      'for each job, or leave the results of chunks unchanged.',
  );
}

function resultTooLarge({ id, queue, name }: EventJob, bytes: number | string): InvalidArgumentError {
  return invalidArgument(
    { argument: 'result', owner: `Job ${id} (${queue}/${name})`, path: 'result' },
    tooLarge(STORE_LIMITS.resultBytesMax, bytes),
    'Store it elsewhere and return a reference.',
  );
}

class HandlerJob extends WithBullWarnings implements Job {
  readonly id: Job['id'];
  readonly queue: Job['queue'];
  readonly name: Job['name'];
  readonly payload: Job['payload'];
  readonly priority: Job['priority'];
  readonly attempt: Job['attempt'];
  readonly maxAttempts: Job['maxAttempts'];
  readonly enqueuedAtMs: Job['enqueuedAtMs'];

  constructor(leased: LeasedJob, payload: unknown, store: object) {
    super(store);
    this.id = leased.id;
    this.queue = leased.queue;
    this.name = leased.name;
    this.payload = payload;
    this.priority = leased.priority;
    this.attempt = leased.attempt;
    this.maxAttempts = leased.maxAttempts;
    this.enqueuedAtMs = leased.enqueuedAtMs;
  }
}

function toJob(leased: LeasedJob, payload: unknown, store: object): Job {
  const { timeoutMs, group } = leased;
  const headers = visibleHeaders(leased);
  const job: Writable<Job> = new HandlerJob(leased, payload, store);
  // A spread would be slow: see `jobWith`.
  if (timeoutMs !== undefined) job.timeoutMs = timeoutMs;
  if (group !== undefined) job.group = group;
  if (headers === undefined) return job;
  const schedule = scheduleOfHeaders(headers);
  if (schedule === undefined) job.headers = headers;
  else {
    // Removed, so that a handler that forwards its headers does not mark other jobs as scheduled.
    const { [SCHEDULE_HEADER]: _tick, [SCHEDULE_ID_HEADER]: _id, ...own } = headers;
    job.schedule = schedule;
    if (Object.keys(own).length > 0) job.headers = own;
  }
  return job;
}
