import type { Commit, Decision, EntryWrite, JobStore } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS, type Notice } from '@holdfast/contract/internal';
import type { Outcome, Tally } from '../storage/flow-records.js';
import type { StoredFlow } from '../storage/stored-flow.js';

/** What a pass does to one flow. It must be applied atomically, and fits into one commit. */
export interface FlowChange {
  readonly writes: readonly EntryWrite[];
  readonly decide: readonly Decision[];
}

export interface MemberNotice {
  /** Absent for a job that was added to a batch. */
  readonly index: number | undefined;
  readonly notice: Notice;
}

/** `undefined` means unfinished. */
export function outcomeOf({ event }: Notice): Outcome | undefined {
  if (event === 'revived') return undefined;
  return event === 'removed' ? 'cancelled' : event;
}

/** Records a planned member's outcome, and its result or error if anybody can ask for that. */
export function recordOutcome(flow: StoredFlow, index: number, notice: Notice): void {
  const outcome = outcomeOf(notice);
  const isAwaited = flow.member(index).dependants.length > 0 || flow.head.spawnedBy !== undefined;
  flow.edit(index).outcome = outcome;
  // A revived job keeps its ending, for a dependant that was released because of it.
  if (outcome === 'dead' || (outcome !== undefined && isAwaited)) flow.keepEnding(index, notice);
}

/**
 * Records whether the flow has ended, and how. An end keeps its time unless notices were handled. Decisions postpone it
 * to another pass: they may revive a job, but if the store skips them, no notice follows.
 */
export function recordEnd(
  { head }: StoredFlow,
  ended: Tally | undefined,
  { notices, decide }: { readonly notices: readonly MemberNotice[]; readonly decide: readonly Decision[] },
  nowMs: number,
): void {
  head.mayHaveEnded = ended !== undefined && decide.length > 0 ? true : undefined;
  const state = (['dead', 'cancelled'] as const).find((outcome) => (ended?.[outcome] ?? 0) > 0) ?? 'completed';
  if (ended === undefined || head.mayHaveEnded) head.end = undefined;
  else if (notices.length > 0 || head.end?.state !== state) head.end = { state, atMs: nowMs };
}

/** Returns whether nothing conflicted. Waits for all commits even if one fails, so that none outlives its pass. */
export async function commitAll(store: JobStore, changes: readonly FlowChange[]): Promise<boolean> {
  // A full disk still accepts a commit that only deletes.
  const onlyDeletes = ({ writes }: FlowChange): boolean => writes.every(({ value }) => value === null);
  const groups = [changes.filter(onlyDeletes), changes.filter((change) => !onlyDeletes(change))];
  const commits = groups.flatMap(packCommits).map((commit) => store.commit(commit));
  await Promise.allSettled(commits);
  return (await Promise.all(commits)).every(({ outcome }) => outcome === 'committed');
}

/** Packs changes into as few commits as their limits allow, without splitting any. */
function packCommits(changes: readonly FlowChange[]): Commit[] {
  const packs: { writes: EntryWrite[]; decide: Decision[]; bytes: number }[] = [];
  for (const { writes, decide } of changes) {
    const bytes = writes.reduce((sum, { value }) => sum + (value === null ? 0 : Buffer.byteLength(value)), 0);
    const last = packs.at(-1);
    const fits =
      last !== undefined &&
      last.writes.length + writes.length <= LIMITS.entriesMax &&
      last.decide.length + decide.length <= LIMITS.entriesMax &&
      last.bytes + bytes <= LIMITS.commitBytesMax;
    if (fits) {
      last.writes.push(...writes);
      last.decide.push(...decide);
      last.bytes += bytes;
    } else packs.push({ writes: [...writes], decide: [...decide], bytes });
  }
  return packs.map(({ writes, decide }) => ({ writes, ...(decide.length > 0 && { decide }), essential: true }));
}
