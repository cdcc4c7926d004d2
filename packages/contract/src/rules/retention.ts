import type { FlowState } from '../flow.js';
import type { JobState } from '../job.js';
import type {
  FlowRetentionOptions,
  QueueRetention,
  QueueRetentionOptions,
  RequestIdBounds,
  Retention,
  RetentionBounds,
  RetentionOptions,
} from '../retention.js';
import { STORE_LIMITS as LIMITS } from './bounds.js';
import { checkInteger, checkText } from './validation/calls.js';
import { checkObject, checkOptions } from './validation/options.js';

const HOUR_MS = 3_600_000;
const STATES = ['completed', 'cancelled', 'dead'] as const;
const BOUNDS = ['count', 'ageMs', 'bytes'] as const;

export const DEFAULT_RETENTION: Retention = {
  completed: { count: 1000, ageMs: 24 * HOUR_MS, bytes: null },
  cancelled: { count: 1000, ageMs: 24 * HOUR_MS, bytes: null },
  dead: { count: 100_000, ageMs: 14 * 24 * HOUR_MS, bytes: null },
  queues: {},
};

const DEFAULT_FLOWS = {
  completed: { ...DEFAULT_RETENTION.completed, count: LIMITS.retentionCountMax },
  dead: { ...DEFAULT_RETENTION.dead, count: LIMITS.retentionCountMax },
};

const DEFAULT_REQUEST_IDS: RequestIdBounds = { ageMs: LIMITS.requestKeptMs, count: 5_000_000 };

/** Deletion times are rounded up to 1% of the age limit, but at most to this, so that one timer serves many jobs. */
const GRAIN_MS_MAX = 60_000;

/** @throws InvalidArgumentError for an invalid value or an unknown key, such as a misspelt state */
export function checkedRetention(options: RetentionOptions | undefined, argument = 'retention'): Retention {
  if (options === undefined) return DEFAULT_RETENTION;
  checkOptions(argument, options, [...STATES, 'queues', 'requestIds', 'flows']);
  const others = checkedQueue(argument, options, DEFAULT_RETENTION);
  const queues: Record<string, QueueRetention> = {};
  checkObject(`${argument}.queues`, options.queues ?? {});
  for (const [name, given] of Object.entries(options.queues ?? {})) {
    checkText(`${argument}.queues`, name, LIMITS.queueNameBytesMax);
    const place = `${argument}.queues[${JSON.stringify(name)}]`;
    checkOptions(place, given, STATES);
    // Plain assignment would fail for a queue named __proto__.
    const value = checkedQueue(place, given, others);
    Object.defineProperty(queues, name, { value, enumerable: true });
  }
  const { requestIds, flows } = options;
  return {
    ...others,
    queues,
    ...(requestIds !== undefined && { requestIds: checkedRequestIds(`${argument}.requestIds`, requestIds) }),
    ...(flows !== undefined && { flows: checkedFlows(`${argument}.flows`, flows) }),
  };
}

/** Validates the retention of one queue. @throws InvalidArgumentError */
export function checkQueueRetention(argument: string, options: QueueRetentionOptions): void {
  checkOptions(argument, options, STATES);
  checkedQueue(argument, options, DEFAULT_RETENTION);
}

/** Returns the limits on remembered request ids. */
export function requestIdBoundsOf(retention: Retention): RequestIdBounds {
  return retention.requestIds ?? DEFAULT_REQUEST_IDS;
}

/** Returns the limits on the flows that ended in a state. */
export function flowBoundsOf({ flows }: Retention, state: Exclude<FlowState, 'running'>): RetentionBounds {
  const name = state === 'dead' ? 'dead' : 'completed';
  return { ...DEFAULT_FLOWS[name], ...flows?.[name] };
}

/** Returns the retention settings that apply to a queue. */
export function retentionOf(retention: Retention, queue: string): QueueRetention {
  return Object.hasOwn(retention.queues, queue) ? retention.queues[queue]! : retention;
}

/** Returns the retention limits for a state, or `undefined` if jobs in that state are never deleted. */
export function boundsOf(retention: QueueRetention, state: JobState): RetentionBounds | undefined {
  return state === 'completed' || state === 'cancelled' || state === 'dead' ? retention[state] : undefined;
}

/**
 * Returns the wall-clock time at which a finished job is deleted: `endedAtMs + ageMs`, rounded up to a multiple of 1%
 * of `ageMs` or one minute, whichever is smaller. All stores use this rule.
 */
export function keptUntilMs(endedAtMs: number, ageMs: number): number {
  const grainMs = Math.max(1, Math.min(GRAIN_MS_MAX, Math.floor(ageMs / 100)));
  return Math.ceil((endedAtMs + ageMs) / grainMs) * grainMs;
}

function checkedQueue(argument: string, options: QueueRetentionOptions, defaults: QueueRetention): QueueRetention {
  return {
    completed: checkedBounds(`${argument}.completed`, options.completed, defaults.completed),
    cancelled: checkedBounds(`${argument}.cancelled`, options.cancelled, defaults.cancelled),
    dead: checkedBounds(`${argument}.dead`, options.dead, defaults.dead),
  };
}

function checkedFlows(argument: string, given: FlowRetentionOptions): FlowRetentionOptions {
  checkOptions(argument, given, ['completed', 'dead']);
  return {
    completed: checkedBounds(`${argument}.completed`, given.completed, DEFAULT_FLOWS.completed),
    dead: checkedBounds(`${argument}.dead`, given.dead, DEFAULT_FLOWS.dead),
  };
}

function checkedRequestIds(argument: string, given: Partial<RequestIdBounds>): RequestIdBounds {
  checkOptions(argument, given, ['ageMs', 'count']);
  const { ageMs = DEFAULT_REQUEST_IDS.ageMs, count = DEFAULT_REQUEST_IDS.count } = given;
  checkInteger(`${argument}.ageMs`, ageMs, 1, LIMITS.retentionAgeMsMax);
  checkInteger(`${argument}.count`, count, 1, LIMITS.requestIdCountMax);
  return { ageMs, count };
}

function checkedBounds(
  argument: string,
  given: Partial<RetentionBounds> | undefined,
  defaults: RetentionBounds,
): RetentionBounds {
  if (given === undefined) return defaults;
  checkOptions(argument, given, BOUNDS);
  const { count = defaults.count, ageMs = defaults.ageMs, bytes = defaults.bytes } = given;
  checkInteger(`${argument}.count`, count, 0, LIMITS.retentionCountMax);
  if (ageMs !== null) checkInteger(`${argument}.ageMs`, ageMs, 1, LIMITS.retentionAgeMsMax);
  if (bytes !== null) checkInteger(`${argument}.bytes`, bytes, 0, Number.MAX_SAFE_INTEGER);
  return { count, ageMs, bytes };
}
