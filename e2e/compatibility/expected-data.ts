import type { Enqueued, JobDetail, LeaseRef, NewJob, QueueSummary, RetentionOptions } from '@holdfast/contract';

/** The contents of `<store>.expected.json`. Jobs and queues list only the fields that are compared. */
export interface ExpectedData {
  readonly writtenAtMs: number;
  readonly holdsUntilMs: number;
  readonly retention: RetentionOptions;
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
