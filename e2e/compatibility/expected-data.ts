import type {
  Alert,
  AlertNotification,
  Enqueued,
  JobDetail,
  LeaseRef,
  NewJob,
  QueueSummary,
  RetentionOptions,
} from '@holdfast/contract';

/** Each feature was stored twice: before the log was compacted, and after. The age is the prefix of its queue. */
export const AGES = ['old', 'new'] as const;
export type Age = (typeof AGES)[number];
/** The payload and result of the recorded jobs that use the default codec's types. */
export const TYPED = {
  at: new Date('2026-01-31T12:00:00.123Z'),
  text: '2026-01-31T12:00:00.123Z',
  list: [new Date(0)],
  big: 2n ** 70n,
  bytes: Buffer.from([0, 255]),
};
/** What the step of each recorded stream wrote. It fills several pages. */
export const STREAMED = Array.from({ length: 200 }, (_, index) => `value ${index}`.padEnd(100, '.'));
/** Lines that exceed the limit of a stream, and then a value that is stored in parts. */
export const LONG_STREAM = [
  ...Array.from({ length: 120 }, (_, index) => `line ${index}`.padEnd(100_000, '.')),
  'ünï'.repeat(200_000),
];
/** What was stored in the queue `fields`. Each JSON object has a key that no release knows. */
export const FIELDS = {
  job: {
    levels: 0b10_11_10_01,
    meta: { retryForMs: 2 ** 31, levels: { retryForMs: 'queue' }, schedule: { key: 'ünï', tickAtMs: 7 }, later: [1] },
    headers: { tenant: 'ünï' },
  },
  runMeta: { progressAttempt: 1, lastChanceAttempt: 1, later: true },
  errors: {
    ended: {
      class: 'TypeError',
      message: 'no route',
      // In an error of 0.5.0, the second line would be a detail.
      stack: 'TypeError: no route\nthrown for a whole chunk of 9 jobs',
      ...({ origin: 'handler', code: 'E_ROUTE', status: 503, steps: ['ship', 'ünï'], later: null } as const),
      ...({ endedBy: 'retryForMs', deadlineMs: 7 } as const),
    },
    retrying: { class: 'JobTimeoutError', message: 'too slow', origin: 'timeout', chunkSize: 2, failingSinceMs: 7 },
  },
} as const;

/** The contents of `<store>.expected.json`. Jobs and queues list only the fields that are compared. */
export interface ExpectedData {
  readonly writtenAtMs: number;
  readonly retention: RetentionOptions;
  /** Present if the release saved its retention in the store. */
  readonly storedRetention?: object;
  /** Present if a backup was recorded: a time just before the job `new.leased` was enqueued. */
  readonly backupPointMs?: number;
  readonly queues: readonly QueueSummary[];
  /** By label, which is also what `claimOrder` lists. */
  readonly jobs: Readonly<Record<string, JobDetail>>;
  readonly gone: readonly string[];
  readonly then: {
    readonly duplicates: readonly { readonly job: NewJob; readonly answer: Enqueued }[];
    readonly requests: readonly { readonly requestId: string; readonly jobs: NewJob[]; readonly answers: Enqueued[] }[];
    readonly staleLeases: readonly LeaseRef[];
    readonly lastToken: string;
    readonly claimOrder: Readonly<Record<string, readonly string[]>>;
  };
}

/** The expected data of a release that has schedules, limits and flows. */
export interface ExpectedFeatures extends ExpectedData {
  readonly features: Readonly<Record<'old' | 'new', RecordedFeatures>>;
  /** What the API returns before any worker starts. */
  readonly oldShown: Readonly<Record<string, unknown>>;
  readonly newShown: Readonly<Record<string, unknown>>;
}

interface RecordedFeatures {
  /** Ids by label. */
  readonly flows: Readonly<Record<string, string>>;
  readonly jobs: Readonly<Record<string, string>>;
  /** The options of the declared schedule. */
  readonly declared: { readonly everyMs: number; readonly startAtMs: number; readonly endAtMs: number };
  /** The ticks that were left unhandled. */
  readonly ticks: readonly number[];
}

/** The expected data of a release that has durable steps and lasting dedupe keys. */
export interface ExpectedSteps extends ExpectedData {
  readonly durable: Readonly<Record<Age, RecordedSteps>>;
  /** What `steps()` and `jobByKey()` return before any worker starts. */
  readonly oldSteps: Readonly<Record<string, unknown>>;
  readonly newSteps: Readonly<Record<string, unknown>>;
  /** What the admin API and the gateway return. */
  readonly oldOperations: Readonly<Record<string, unknown>>;
  readonly newOperations: Readonly<Record<string, unknown>>;
}

interface RecordedSteps {
  /** Job ids by job name. */
  readonly steps: Readonly<Record<string, string>>;
  /** Job ids by dedupe key. */
  readonly keys: Readonly<Record<string, string>>;
  /** The completed jobs of a queue that keeps two. */
  readonly kept: readonly [string, string];
  /** By job name and step name. */
  readonly idempotencyKeys: Readonly<Record<string, string>>;
  /** SQS messages by the name of their queue, without its prefix. */
  readonly messages: Readonly<Record<string, readonly object[]>>;
  /** A death that no worker has reported. */
  readonly death: { readonly id: string; readonly name: string; readonly class: string };
  readonly alertKey: string;
  /** The period of the recorded history. */
  readonly fromMs: number;
  readonly toMs: number;
}

/** The expected data of a release that has job marks, queue rules and lasting SQS holds. */
interface ExpectedRules extends ExpectedSteps {
  readonly rules: Readonly<Record<Age, RecordedRules>>;
  readonly alerts: {
    readonly undelivered: AlertNotification;
    readonly firing: Pick<Alert, 'id' | 'key' | 'firedAtMs'>;
    /** Present if the release's alerts have a severity, a job name and a step. */
    readonly critical?: Partial<Alert>;
    readonly silence: object;
  };
}

interface RecordedRules {
  /** Job ids and SQS receipt handles by label. */
  readonly jobs: Readonly<Record<string, string>>;
  readonly handles: Readonly<Record<'held' | 'returned', string>>;
}

/** The expected data of a release that has codec ids, and idempotency keys that outlast a job. */
export interface ExpectedWork extends ExpectedRules {
  readonly work: Readonly<Record<Age, RecordedWork>>;
}

interface RecordedWork {
  /** Job ids by label. */
  readonly jobs: Readonly<Record<string, string>>;
  /** Sorted idempotency keys, by job name and step name. */
  readonly keys: Readonly<Record<'parcel ship' | 'tick send', readonly string[]>>;
  /** The tick that was completed and then backfilled. */
  readonly tickAtMs: number;
  /** The id of the paused bulk retry. */
  readonly operation: string;
}

/** The expected data of a release that stores which options a job has set, and how it was retried or failed. */
export interface ExpectedFacts extends ExpectedWork {
  readonly facts: Readonly<Record<Age, RecordedFacts>>;
}

interface RecordedFacts {
  /** Job ids by label. */
  readonly jobs: Readonly<Record<string, string>>;
  /** The jobs of the paused bulk reschedule. */
  readonly moved: readonly string[];
  /** The ids of the paused bulk operations, by the name of their queue without its prefix. */
  readonly operations: Readonly<Record<'moved' | 'reset', string>>;
}

/** The expected data of a release that has streams and `retryForMs`. */
export interface ExpectedStreams extends ExpectedFacts {
  /** The ids of two jobs that streamed the same values, and the last cursor of the completed one. */
  readonly streams: Readonly<Record<'completed' | 'failed' | 'cursor', string>>;
  /** The ids of jobs that failed once, in the handler or in a step, and of one that `retryForMs` has ended. */
  readonly retryLimits: Readonly<Record<'job' | 'step' | 'ended', string>>;
  /**
   * The ids of jobs that crashed twice under `maxCrashes: 2`, each in the queue `crashes-` and its label. `advanced`
   * completed a step in its second run, and `ended` was claimed once more.
   */
  readonly crashes: Readonly<Record<'lastChance' | 'advanced' | 'ended', string>>;
  /** The ids of unfinished runs of `fulfilOrder`, by queue. The worker of `orders-pins` had no `steps` option. */
  readonly orders: Readonly<
    Record<'orders-steps' | 'orders-pins', Record<'waiting' | 'caught' | 'retrying' | 'dead', string>>
  >;
  /** What two Nest applications stored, by their queue. */
  readonly applications: Readonly<Record<'no-edition' | 'edition-2027', RecordedApplication>>;
}

interface RecordedApplication {
  /** The job of the schedule `remind`, which has an expiry. Its step failed once, with this idempotency key. */
  readonly tick: { readonly id: string; readonly tickAtMs: number; readonly key: string };
  /** The result of `repeatableRequests`. */
  readonly requests: Readonly<Record<string, readonly string[]>>;
}

/** The expected data of a release that stores levels, meta and the details of errors in fields, and long streams. */
export interface ExpectedFields extends ExpectedStreams {
  /** The ids of two jobs that were stored with `FIELDS`, by the name of their error. */
  readonly fields: Readonly<Record<keyof typeof FIELDS.errors, string>>;
  /** The id of a dead job whose step streamed `LONG_STREAM`, and whose second attempt replaced the pages after that. */
  readonly longStream: string;
}

/** The options with which to open a copy. A saved retention must apply without being passed again. */
export function retentionOf({ retention, storedRetention }: ExpectedData): { retention?: RetentionOptions } {
  return storedRetention === undefined ? { retention } : {};
}

/**
 * Converts a store's result to the notation of the expected files, and drops the fields that `expected` does not list,
 * because later releases may add fields.
 */
export function recorded(actual: unknown, expected: unknown): unknown {
  if (actual === undefined) return null;
  if (actual instanceof Uint8Array) return { base64: Buffer.from(actual).toString('base64') };
  if (actual instanceof Date) return { date: actual.toISOString() };
  if (typeof actual === 'bigint') return { bigint: String(actual) };
  if (!isObject(actual) || !isObject(expected)) return actual;
  if (Array.isArray(actual)) return actual.map((item, index) => recorded(item, expected[index]));
  return Object.fromEntries(Object.keys(expected).map((key) => [key, recorded(actual[key], expected[key])]));
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
