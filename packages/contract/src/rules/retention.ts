import type { FlowState } from '../flow.js';
import type { JobState } from '../job.js';
import type { RunMeta } from '../job-meta.js';
import type {
  FlowRetentionOptions,
  QueueRetention,
  QueueRetentionOptions,
  RequestIdBounds,
  ResolvedBounds,
  Retention,
  RetentionBounds,
  RetentionOptions,
} from '../retention.js';
import { STORE_LIMITS as LIMITS } from './bounds.js';
import { checkInteger, checkText } from './validation/calls.js';
import { checkObject, checkOptions } from './validation/options.js';

const DAY_MS = 86_400_000;
const STATES = ['completed', 'cancelled', 'dead'] as const;
const BOUNDS = ['count', 'ageMs', 'bytes'] as const;

export const DEFAULT_RETENTION: Retention = {
  completed: { count: 100_000, ageMs: DAY_MS, bytes: 64 * 1024 * 1024, minCount: 1000 },
  cancelled: { count: 1000, ageMs: DAY_MS, bytes: null, minCount: 0 },
  dead: { count: 100_000, ageMs: 180 * DAY_MS, bytes: null, minCount: 0 },
  queues: {},
};

const DEFAULT_FLOWS = {
  completed: { count: LIMITS.retentionCountMax, ageMs: DEFAULT_RETENTION.completed.ageMs, bytes: null },
  dead: { count: LIMITS.retentionCountMax, ageMs: DEFAULT_RETENTION.dead.ageMs, bytes: null },
};

const DEFAULT_REQUEST_IDS: RequestIdBounds = { ageMs: LIMITS.requestKeptMs, count: 5_000_000 };

/** Deletion times are rounded up to 1% of the age limit, but at most to this, so that one timer serves many jobs. */
const GRAIN_MS_MAX = 60_000;

/** @throws InvalidArgumentError for an invalid value or an unknown key, such as a misspelt state */
export function checkedRetention(options: RetentionOptions | undefined, argument = 'retention'): Retention {
  if (options === undefined) return DEFAULT_RETENTION;
  checkOptions(argument, options, [...STATES, 'queues', 'requestIds', 'flows']);
  checkStates(argument, options);
  const others = inheritedRetention(DEFAULT_RETENTION, options);
  const queues: Record<string, QueueRetention> = {};
  checkObject(`${argument}.queues`, options.queues ?? {});
  for (const [name, given] of Object.entries(options.queues ?? {})) {
    checkText(`${argument}.queues`, name, LIMITS.queueNameBytesMax);
    checkQueueRetention(`${argument}.queues[${JSON.stringify(name)}]`, given);
    // Plain assignment would fail for a queue named __proto__.
    Object.defineProperty(queues, name, { value: inheritedRetention(others, given), enumerable: true });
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
  checkStates(argument, options);
}

/** Applies options over the limits that they inherit. It ignores unknown options, which a later release may store. */
export function inheritedRetention(base: QueueRetention, options: QueueRetentionOptions): QueueRetention {
  return {
    completed: inheritedBounds(base.completed, options.completed),
    cancelled: inheritedBounds(base.cancelled, options.cancelled),
    dead: inheritedBounds(base.dead, options.dead),
  };
}

/** Whether the oldest of `count` jobs, which take `bytes` in all, must be deleted whatever its age. */
export function exceedsBounds(bounds: ResolvedBounds, count: number, bytes: number): boolean {
  return count > bounds.count || (count > bounds.minCount && bytes > (bounds.bytes ?? bytes));
}

/** Returns the size of a job's steps and stream, which counts toward `bytes` with its payload and result. */
export function entryBytesOf(runMeta: RunMeta | undefined): number {
  return (runMeta?.stepBytes ?? 0) + (runMeta?.streamBytes ?? 0);
}

/** Returns the limits on remembered request ids. */
export function requestIdBoundsOf(retention: Retention): RequestIdBounds {
  return retention.requestIds ?? DEFAULT_REQUEST_IDS;
}

/** Returns the limits on the flows that ended in a state. */
export function flowBoundsOf({ flows }: Retention, state: Exclude<FlowState, 'running'>): RetentionBounds {
  const name = state === 'dead' ? 'dead' : 'completed';
  return withBounds(DEFAULT_FLOWS[name], flows?.[name]);
}

/** Returns the retention settings that apply to a queue. */
export function retentionOf(retention: Retention, queue: string): QueueRetention {
  return Object.hasOwn(retention.queues, queue) ? retention.queues[queue]! : retention;
}

/** Returns the retention limits for a state, or `undefined` if jobs in that state are never deleted. */
export function boundsOf(retention: QueueRetention, state: JobState): ResolvedBounds | undefined {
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

/** The default size and its `minCount` give way to a chosen `count` or `bytes`, so that they delete nothing chosen. */
function inheritedBounds(base: ResolvedBounds, given: Partial<RetentionBounds> = {}): ResolvedBounds {
  const replacesDefault = base.minCount > 0 && (given.count !== undefined || given.bytes !== undefined);
  const inherited = replacesDefault ? { ...base, bytes: null, minCount: 0 } : base;
  return { ...withBounds(inherited, given), minCount: inherited.minCount };
}

function withBounds(base: RetentionBounds, given: Partial<RetentionBounds> = {}): RetentionBounds {
  const { count = base.count, ageMs = base.ageMs, bytes = base.bytes } = given;
  return { count, ageMs, bytes };
}

function checkStates(argument: string, options: QueueRetentionOptions): void {
  for (const state of STATES) checkBounds(`${argument}.${state}`, options[state]);
}

function checkedFlows(argument: string, given: FlowRetentionOptions): FlowRetentionOptions {
  checkOptions(argument, given, ['completed', 'dead']);
  checkStates(argument, given);
  return {
    completed: withBounds(DEFAULT_FLOWS.completed, given.completed),
    dead: withBounds(DEFAULT_FLOWS.dead, given.dead),
  };
}

function checkedRequestIds(argument: string, given: Partial<RequestIdBounds>): RequestIdBounds {
  checkOptions(argument, given, ['ageMs', 'count']);
  const { ageMs = DEFAULT_REQUEST_IDS.ageMs, count = DEFAULT_REQUEST_IDS.count } = given;
  checkInteger(`${argument}.ageMs`, ageMs, 1, LIMITS.retentionAgeMsMax);
  checkInteger(`${argument}.count`, count, 1, LIMITS.requestIdCountMax);
  return { ageMs, count };
}

function checkBounds(argument: string, given: Partial<RetentionBounds> | undefined): void {
  if (given === undefined) return;
  checkOptions(argument, given, BOUNDS);
  const { count, ageMs = null, bytes = null } = given;
  if (count !== undefined) checkInteger(`${argument}.count`, count, 0, LIMITS.retentionCountMax);
  if (ageMs !== null) checkInteger(`${argument}.ageMs`, ageMs, 1, LIMITS.retentionAgeMsMax);
  if (bytes !== null) checkInteger(`${argument}.bytes`, bytes, 0, Number.MAX_SAFE_INTEGER);
}
