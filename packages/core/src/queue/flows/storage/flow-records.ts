/** The values of a flow's entries, which are stored as JSON (docs/internals/flows.md). */
import type { Decision, EntryWrite, FlowRow, FlowState, IfFailed } from '@holdfast/contract';
import type { Notice } from '@holdfast/contract/rules';
import { FLOWS_NAMESPACE } from './flow-keys.js';

/** Members per entry. Recording one outcome rewrites a chunk, so its cost does not grow with the flow. */
export const CHUNK_MEMBERS = 100;
/** A due time that has always passed. */
export const AT_ONCE = 0;
/** The key of a batch's callback, which is its only planned member. */
export const CALLBACK_KEY = 'callback';

const DAY_MS = 86_400_000;

export type Outcome = Exclude<FlowState, 'running'>;

/** Numbers of jobs by outcome. An absent number is 0. */
export type Tally = { [Name in Outcome]?: number };

/** Only coordinators rewrite a head. Each of their changes to a flow compares its version. */
export interface FlowHead {
  readonly kind: FlowRow['kind'];
  readonly name?: string;
  readonly requestId?: string;
  readonly createdAtMs: number;
  /** The number of planned members. */
  readonly size: number;
  /** For a batch, the jobs that were added to it. */
  ended: Tally;
  /** The first chunk, so that a small flow needs no further entry. */
  readonly progress: ProgressChunk;
  end?: { readonly state: Outcome; readonly atMs: number } | undefined;
  /** The chunks that have members whose decisions did not fit into the last commit. */
  undecided?: readonly number[] | undefined;
  /** All jobs have ended, unless the last decisions revived one. The next pass finds out. */
  mayHaveEnded?: true | undefined;
  /** The flow counts as deleted, but some of its entries remain. */
  deleting?: true;
}

/** What never changes about a member. Other members are named by index. */
export type PlannedMember = readonly [
  key: string,
  queue: string,
  name: string,
  ifFailed: IfFailed,
  after: readonly number[],
  dependants: readonly number[],
];

/** By index within the chunk. A member is absent until something happens to it. */
export type ProgressChunk = Record<number, MemberProgress>;

export interface MemberProgress {
  /** Absent while the job is unfinished. */
  outcome?: Outcome | undefined;
  /** The notice of its latest end, with the result or error. `true` if that has an entry of its own. */
  ending?: string | true;
  /** Its dependencies that have ended. */
  ended?: Tally;
  /** The latest decision that was sent. Absent means `suspend`. */
  decision?: Decision['to'];
  /** The member at which the latest failure among its dependencies began. */
  cause?: number;
}

/** The part of a batch that producers write. */
export interface Intake {
  readonly added: number;
  readonly queues: readonly string[];
  readonly sealWithinMs: number;
  /** Present if the callback has a group. */
  readonly callbackGroup?: { readonly queue: string; readonly group: string };
  /** Absent once the batch is sealed. */
  readonly sealByMs?: number | undefined;
  /** The batch is sealed even for its running jobs, and its callback never runs. */
  readonly cancelled?: true;
}

export function chunkOf(index: number): number {
  return Math.floor(index / CHUNK_MEMBERS);
}

export function totalOf({ completed = 0, dead = 0, cancelled = 0 }: Tally): number {
  return completed + dead + cancelled;
}

/** Moves one job between outcomes. `undefined` means unfinished. */
export function moveInTally(tally: Tally, from: Outcome | undefined, to: Outcome | undefined): void {
  if (from !== undefined) tally[from] = (tally[from] ?? 0) - 1;
  if (to !== undefined) tally[to] = (tally[to] ?? 0) + 1;
}

/** Stands in for an ending whose result or error is lost. */
export function lostEnding(event: Outcome): Notice {
  const head = { tag: '', atMs: 0 };
  if (event === 'completed') return { ...head, event, resultLost: true };
  if (event === 'cancelled') return { ...head, event };
  return {
    ...head,
    event,
    error: { class: 'ErrorLost', message: "The flow's copy of the error is lost. See the job." },
  };
}

export function keptUntilMs({ state, atMs }: NonNullable<FlowHead['end']>): number {
  return atMs + (state === 'dead' ? 14 * DAY_MS : DAY_MS);
}

/** A write that fails unless the entry has this version, or does not exist if that is `null`. */
export function guardedWrite(key: string, record: object, ifVersion: string | null, dueAtMs?: number): EntryWrite {
  const write = { namespace: FLOWS_NAMESPACE, key, value: JSON.stringify(record), ifVersion };
  return dueAtMs === undefined ? write : { ...write, dueAtMs };
}
