import {
  type BackoffOptions,
  type ClaimRequest,
  type FailItem,
  type Hold,
  JOB_STATES,
  type JobError,
  type JobFilter,
  type JobMark,
  type JobMeta,
  type JobState,
  type LeaseRef,
  type NewJob,
  type NoteItem,
  type PauseOptions,
  type RunMeta,
} from '@holdfast/contract';
import { UNRECORDED_LEVELS } from '@holdfast/contract/internal';
import { BUILT_IN_LEVELS } from '@holdfast/contract/rules';
import { type SeededRandom, VirtualClock } from '@holdfast/testing';
import { type FlowCommit, flowCommit } from './flow-operations.js';
import { type LimitCall, LimitCalls, randomHold, withLimitOptions } from './limit-operations.js';
import { between, pick, picks, QUEUES } from './random-values.js';

/** `restored` takes a snapshot and continues from it. */
export type RestartKind = 'closed' | 'killed' | 'restored';
export type PlannedFilter = JobFilter & { readonly state: JobState };
type PlainAction = 'cancel' | 'remove' | 'runNow' | 'redrive';
type Note = Omit<NoteItem, keyof LeaseRef>;

/**
 * A call on a store, as plain data. A `pick` is an index, modulo the number of jobs, leases, requests or waiting claims
 * seen so far, so an operation stays valid when earlier ones are removed during shrinking.
 */
export type StoreCall =
  | LimitCall
  | FlowCommit
  | { readonly type: 'enqueue'; readonly jobs: readonly NewJob[]; readonly requestId: string | undefined }
  | { readonly type: 'repeatRequest' | 'abortClaim'; readonly pick: number }
  | { readonly type: 'abortAllClaims' }
  | { readonly type: 'claim' | 'waitingClaim'; readonly request: ClaimRequest }
  | { readonly type: 'ack'; readonly picks: readonly number[]; readonly result: string | undefined }
  | {
      readonly type: 'fail';
      readonly picks: readonly number[];
      readonly error: JobError;
      readonly next: FailItem['then'];
      readonly unstarted?: true;
    }
  | {
      readonly type: 'release';
      readonly picks: readonly number[];
      readonly delayMs: number;
      readonly hold?: Hold;
      readonly unstarted?: true;
    }
  | { readonly type: 'extend'; readonly picks: readonly number[]; readonly leaseMs: number }
  | { readonly type: 'note'; readonly picks: readonly number[]; readonly note: Note }
  | {
      readonly type: 'action';
      readonly action: PlainAction | 'reschedule' | 'reprioritise' | 'transfer';
      readonly target: readonly number[] | JobState;
      readonly priority: number;
      readonly queue: string;
    }
  /** Marks a lease, counted from the newest, and with `releaseMs` releases it with that delay. */
  | {
      readonly type: 'mark';
      readonly pick: number;
      readonly state: JobMark['state'];
      readonly releaseMs: number | undefined;
    }
  | { readonly type: 'plan'; readonly filter: PlannedFilter }
  | { readonly type: 'plannedBatch'; readonly action: PlainAction; readonly limit: number }
  | { readonly type: 'clone'; readonly pick: number; readonly changes: { readonly payload?: string } }
  | { readonly type: 'pause'; readonly queue: string; readonly options: PauseOptions }
  | { readonly type: 'resume'; readonly queue: string }
  | { readonly type: 'browse'; readonly filter: JobFilter; readonly limit: number };

/** One step of a run: a call on both stores, or a change to their environment. */
export type Operation =
  | StoreCall
  | { readonly type: 'advance'; readonly ms: number }
  | { readonly type: 'setWall'; readonly byMs: number }
  | { readonly type: 'restart'; readonly how: RestartKind };

/** Selects the operations that apply to a store. */
export interface OperationMix {
  /** The store's own timers run on the virtual clock. Enables waiting claims and jumps of the wall clock. */
  readonly virtualTimers?: boolean;
  /** Adds limits, groups, costs, holds and debouncing, and leaves out jumps of the wall clock. */
  readonly limits?: boolean;
  /** The weight of each kind of restart. The weights of all other operations add up to about 70. */
  readonly restarts?: Readonly<Partial<Record<RestartKind, number>>>;
}

type Weighted = readonly [weight: number, generate: (random: SeededRandom) => Operation];

const PLAIN_ACTIONS = ['cancel', 'remove', 'runNow', 'redrive', 'redrive'] as const;
const LATER_KEY: object = { later: ['\0"é', { count: 1.5 }] };
const ERRORS: readonly JobError[] = [
  { class: 'TypeError', message: 'no such thing\nat all' },
  { class: 'TypeError', message: 'box 7 is full', stack: 'TypeError\n    at send (/app/src/mail.js:3:1)' },
  { class: 'TypeError', message: 'no such thing', origin: 'handler', code: 'EPIPE', steps: ['a', 'ü'] },
  { class: 'TypeError', message: 'no such thing', status: 503, endedBy: 'retryForMs', deadlineMs: 7, ...LATER_KEY },
  // Release 0.5.0 kept an error's details in such lines.
  { class: 'LeaseExpired', message: 'thrown', stack: 'Error\nin the step "a"\nerror codes: status 500' },
];
const METAS: readonly JobMeta[] = [
  { schedule: { key: 'nightly', tickAtMs: 1000 }, scheduleId: 'one' },
  { retryForMs: null, levels: { retryForMs: 'queue' }, ...LATER_KEY },
  { expiresInMs: 3500 },
];
const RUN_METAS: readonly RunMeta[] = [
  { progressAttempt: 1, ...LATER_KEY },
  { lastChanceAttempt: 2 },
  {},
  ...[1, 3, null].map((maxAttempts) => ({ attemptLimit: { maxAttempts, level: 'application', enqueued: 2 } as const })),
];
const RELATION_FILTERS = [{ flow: 'flow-0' }, { schedule: 'nightly' }, { worker: 'worker' }, { worker: 'waiting' }];
const DURATION_FILTERS = [{ durationMinMs: 500 }, { durationMaxMs: 1500 }];
const HEADERS = { trace: 'a' };
const PLAN_FILTERS = [
  {},
  { queue: 'a' },
  { name: 'x' },
  { attemptsMin: 1 },
  { queue: 'b', errorClass: 'TypeError' },
  ...RELATION_FILTERS,
  ...DURATION_FILTERS,
];
const BROWSE_FILTERS: readonly JobFilter[] = [
  {},
  { queue: 'a' },
  { state: 'dead' },
  { state: 'dead', queue: 'a' },
  { state: 'completed', name: 'x' },
  { state: 'scheduled', attemptsMin: 1 },
  ...RELATION_FILTERS,
  ...DURATION_FILTERS,
];

const COMMON: readonly Weighted[] = [
  [6, enqueue],
  [1, (random) => ({ type: 'repeatRequest', pick: pick(random) })],
  [8, claim],
  [6, (random) => ({ type: 'ack', picks: picks(random), result: random.pick([undefined, '', 'done']) })],
  [4, fail],
  [3, (random) => ({ type: 'release', picks: picks(random), delayMs: random.pick([0, 0, 400]) })],
  [3, (random) => ({ type: 'extend', picks: picks(random), leaseMs: between(random, 100, 4000) })],
  [3, (random) => ({ type: 'note', picks: picks(random), note: note(random) })],
  [4, mark],
  [5, action],
  [3, (random) => ({ type: 'plan', filter: { state: random.pick(JOB_STATES), ...random.pick(PLAN_FILTERS) } })],
  [4, (random) => ({ type: 'plannedBatch', action: random.pick(PLAIN_ACTIONS), limit: between(random, 1, 4) })],
  [1, (random) => ({ type: 'clone', pick: pick(random), changes: random.pick([{}, { payload: 'new' }]) })],
  [1, pause],
  [2, (random) => ({ type: 'resume', queue: random.pick(QUEUES) })],
  [2, (random) => ({ type: 'browse', filter: random.pick(BROWSE_FILTERS), limit: between(random, 1, 6) })],
  [9, (random) => flowCommit(random, newJob)],
  [6, (random) => ({ type: 'advance', ms: between(random, 0, 3000) })],
];

const WITH_VIRTUAL_TIMERS: readonly Weighted[] = [
  [3, waitingClaim],
  [1, (random) => ({ type: 'abortClaim', pick: pick(random) })],
  [1, (random) => ({ type: 'setWall', byMs: between(random, -5000, 5000) })],
];

/** Generates the operations of one run. */
export function randomOperations(
  random: SeededRandom,
  [min, max]: readonly [min: number, max: number],
  { virtualTimers = false, limits = false, restarts = {} }: OperationMix,
): Operation[] {
  const choices = [...COMMON, ...(virtualTimers ? WITH_VIRTUAL_TIMERS : [])];
  const limitCalls = new LimitCalls(random, new VirtualClock().now());
  if (limits) choices.push([6, () => limitCalls.next()], [3, enqueue], [4, claim]);
  for (const how of ['closed', 'killed', 'restored'] as const) {
    choices.push([restarts[how] ?? 0, () => ({ type: 'restart', how })]);
  }
  const total = choices.reduce((sum, [weight]) => sum + weight, 0);
  const operations = Array.from({ length: between(random, min, max) }, () => {
    let rest = random.fraction() * total;
    for (const [weight, generate] of choices) {
      if (rest < weight) return generate(random);
      rest -= weight;
    }
    // Reached only through rounding errors.
    return enqueue(random);
  });
  operations.splice(random.below(operations.length), 0, ...correctedRun(random));
  const comparable = (all: Operation[]) =>
    virtualTimers ? all.flatMap((one) => withoutRacingClaims(one, limits)) : all;
  if (!limits) return comparable(operations);
  const settings = Array.from({ length: between(random, 0, 10) }, () => limitCalls.setLimits());
  const limited = operations.flatMap((operation) => withLimits(random, operation));
  return [...settings, ...comparable(limited.map(random.pick([withoutCosts, withoutNames])))];
}

function withoutCosts(operation: Operation): Operation {
  return 'jobs' in operation ? { ...operation, jobs: operation.jobs.map(({ cost: _, ...job }) => job) } : operation;
}

function withoutNames(operation: Operation): Operation {
  if (operation.type !== 'claim' && operation.type !== 'waitingClaim') return operation;
  const { names: _, exceptNames: __, ...request } = operation.request;
  return { ...operation, request };
}

/**
 * Ends the waiting claims before a call that both adds a ready job and may let an existing one start. The contract lets
 * a store serve a waiting claim with the existing job before the new one is durable, so there are two correct results.
 * With limits, removing a job can unblock its group.
 */
function withoutRacingClaims(operation: Operation, limits: boolean): Operation[] {
  if (!('jobs' in operation)) return [operation];
  const isReady = (job: NewJob) => !('suspended' in job) && (!job.delayMs || job.dedupe?.delayMsMax !== undefined);
  const replaces = ({ dedupe }: NewJob) => dedupe?.onConflict === 'replace' || dedupe?.onConflict === 'debounce';
  const unblocks =
    operation.type === 'flowCommit'
      ? operation.decide.some(({ to }) => limits || to === 'resume') || (limits && operation.cancel.length > 0)
      : limits && operation.jobs.some(replaces);
  return unblocks && operation.jobs.some(isReady) ? [{ type: 'abortAllClaims' }, operation] : [operation];
}

const UNSTARTED = { unstarted: true } as const;

/** Adapts an operation to a run with limits. */
function withLimits(random: SeededRandom, operation: Operation): Operation[] {
  switch (operation.type) {
    case 'enqueue':
    case 'flowCommit':
      return [{ ...operation, jobs: operation.jobs.map((job) => withLimitOptions(random, job)) }];
    case 'claim':
      return random.chance(0.15) ? debouncedRun(random, operation.request) : [operation];
    case 'release':
      return [
        { ...operation, ...random.pick([{}, UNSTARTED]), ...(random.chance(0.5) && { hold: randomHold(random) }) },
      ];
    case 'fail':
      return [{ ...operation, ...random.pick([{}, UNSTARTED]) }];
    case 'browse':
      return [random.chance(0.5) ? { ...operation, filter: { ...operation.filter, group: 'g' } } : operation];
    case 'action':
      // `setLevel` takes its place.
      return operation.action === 'reprioritise' ? [] : [operation];
    case 'setWall':
      // Whether a start or hold that has ended counts again depends on when the store deleted it.
      return [];
    default:
      return [operation];
  }
}

/** `replace` calls before and during a run. Later operations end the run. */
function correctedRun(random: SeededRandom): Operation[] {
  const first = { ...newJob(random), priority: 0, dedupe: { key: 'm', onConflict: 'replace' } } as const;
  const { queue, name, payload, dedupe } = first;
  const call = (job: NewJob): Operation => ({ type: 'enqueue', jobs: [job], requestId: undefined });
  const correct = () => call({ ...newJob(random), queue, dedupe, ...(random.chance(0.2) && { name, payload }) });
  const request = { queues: [queue], limit: 5, leaseMs: between(random, 100, 4000), worker: 'worker' };
  return [call(first), { type: 'claim', request }, correct(), ...(random.chance(0.3) ? [correct()] : [])];
}

/** Debounced calls before and during a run, which single random operations would rarely produce. */
function debouncedRun(random: SeededRandom, request: ClaimRequest): Operation[] {
  const queue = request.queues[0]!;
  const dedupe = {
    key: random.pick(['k', 'l']),
    onConflict: 'debounce',
    delayMsMax: random.pick([300, 2000]),
  } as const;
  const call = (fields: Partial<NewJob>): Operation => {
    const job = withLimitOptions(random, { ...newJob(random), queue, ...fields });
    return { type: 'enqueue', jobs: [{ ...job, dedupe }], requestId: undefined };
  };
  const wait: Operation = { type: 'advance', ms: between(random, 0, 500) };
  const during = random.chance(0.5) ? [call({}), wait] : [call({}), wait, call({})];
  if (random.chance(0.4)) during.unshift(mark(random));
  return [call({ priority: 0, delayMs: 0, name: 'x' }), { type: 'claim', request }, ...during];
}

function enqueue(random: SeededRandom): Operation {
  const jobs = Array.from({ length: between(random, 1, 4) }, () => newJob(random));
  return { type: 'enqueue', jobs, requestId: random.chance(0.45) ? `r${random.below(4)}` : undefined };
}

const LASTING = [{ until: 'deleted' }, { until: 'deleted' }, { windowMs: 2000 }, { windowMs: 20_000 }] as const;

function newJob(random: SeededRandom): NewJob {
  const queue = random.pick(QUEUES);
  const dedupe = {
    key: random.pick(['k', 'l']),
    ...random.pick([{}, { onConflict: 'keep' }, { onConflict: 'replace' }, { onConflict: 'runOnceMore' }] as const),
    ...(random.chance(0.5) ? { forMs: random.pick([1, 2000, 20_000]) } : {}),
  };
  return {
    queue,
    name: random.pick(['x', 'y']),
    payload: `of ${queue}`,
    priority: random.pick([0, 0, 0, 1, 2]),
    maxAttempts: random.pick([null, 1, 2, 3]),
    delayMs: random.chance(0.7) ? 0 : between(random, 1, 3000),
    backoff: backoff(random),
    ...(random.chance(0.25) ? { expiresInMs: 3500 } : {}),
    ...(random.chance(0.3) ? random.pick([{ headers: HEADERS, timeoutMs: 5 }, { timeoutMs: 70 }]) : {}),
    ...(random.chance(0.4) ? { levels: random.pick([UNRECORDED_LEVELS, BUILT_IN_LEVELS, random.below(256)]) } : {}),
    ...(random.chance(0.3) ? { meta: random.pick(METAS) } : {}),
    ...(random.chance(0.4)
      ? { dedupe: random.chance(0.7) ? dedupe : { key: dedupe.key, ...random.pick(LASTING) } }
      : {}),
  };
}

function backoff(random: SeededRandom): BackoffOptions {
  if (random.chance(0.1)) return { kind: 'named', name: 'webhook' };
  return {
    ...random.pick([
      { kind: 'fixed', jitter: 'none' },
      { kind: 'fixed', jitter: 'full' },
      { kind: 'fixed' },
      { kind: 'exponential', jitter: 'additive' },
      { kind: 'exponential', jitter: 'none' },
      { kind: 'exponential', jitter: 'full' },
      { kind: 'exponential', jitter: 'decorrelated' },
      { kind: 'named', name: 'own', jitter: 'none' },
      { kind: 'named', name: 'mail', jitter: 'decorrelated' },
    ] as const),
    baseMs: random.pick([0, 100, 701]),
    maxMs: random.pick([50, 1000, 2000]),
  };
}

function claim(random: SeededRandom): Operation {
  const queues = random.pick([['a'], ['b'], ['a', 'b'], ['b', 'none', 'b']]);
  const size = { limit: between(random, 1, 5), leaseMs: between(random, 100, 4000) };
  return { type: 'claim', request: { queues, ...names(random), ...size, worker: 'worker' } };
}

function waitingClaim(random: SeededRandom): Operation {
  const queues = [random.pick(QUEUES)];
  const size = { limit: between(random, 1, 3), waitMs: between(random, 1, 3000), leaseMs: 900 };
  return { type: 'waitingClaim', request: { queues, ...names(random), ...size, worker: 'waiting' } };
}

function names(random: SeededRandom): Pick<ClaimRequest, 'names' | 'exceptNames'> {
  return random.pick([{}, {}, { names: ['x'] }, { names: ['y', 'x', 'y'] }, { exceptNames: ['x'] }]);
}

function fail(random: SeededRandom): Operation {
  const retries = [{ retryInMs: between(random, 0, 900) }, { retryInMs: 0 }];
  const next = random.pick(['backoff', 'backoff', 'dead', 'cancel', ...retries] as const);
  return { type: 'fail', picks: picks(random), error: random.pick(ERRORS), next };
}

/** Long notes exceed the limits on the size of a line and, together, on the lines and bytes of a job. */
function note(random: SeededRandom): Note {
  const lines = Array.from({ length: between(random, 0, 60) }, (_, index) => ({
    atMs: index / 2,
    text: random.pick(['', 'a', 'x'.repeat(between(random, 0, 600)), 'ü'.repeat(600)]),
  }));
  return {
    ...(random.chance(0.5) ? { progress: random.pick(['0.5', '"half"', '7']) } : {}),
    ...(random.chance(0.8) ? { lines } : {}),
    ...(random.chance(0.3) ? { droppedLines: random.pick([1, 1000]) } : {}),
    ...(random.chance(0.7) ? { runMeta: random.pick(RUN_METAS) } : {}),
  };
}

function mark(random: SeededRandom): Operation {
  return {
    type: 'mark',
    pick: random.pick([0, 0, 1, 2, pick(random)]),
    state: random.pick(['working', 'waiting'] as const),
    releaseMs: random.pick([undefined, 0, 400, 5000]),
  };
}

function action(random: SeededRandom): Operation {
  return {
    type: 'action',
    action: random.pick([...PLAIN_ACTIONS, 'reschedule', 'reprioritise', 'transfer'] as const),
    target: random.chance(1 / 3) ? random.pick(JOB_STATES) : picks(random),
    priority: random.below(3),
    queue: random.pick(QUEUES),
  };
}

function pause(random: SeededRandom): Operation {
  return { type: 'pause', queue: random.pick(QUEUES), options: random.pick([{}, { forMs: 500 }, { forMs: 2500 }]) };
}
