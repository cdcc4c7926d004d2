import type { Decision, JobError } from '@holdfast/contract';
import { describedValue, STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';
import { CHUNK_MEMBERS, chunkOf, moveInTally, type Outcome, type Tally, totalOf } from '../storage/flow-records.js';
import type { Member, StoredFlow } from '../storage/stored-flow.js';
import { type FlowChange, type MemberNotice, recordEnd, recordOutcome } from './flow-change.js';

/**
 * Records the outcomes in the notices, updates the counters of the dependants, and decides on those. A member's own
 * outcome changes only through its own notice, so a failure travels one level per commit.
 */
export async function advanceFlow(
  flow: StoredFlow,
  notices: readonly MemberNotice[],
  nowMs: number,
): Promise<FlowChange> {
  const { head } = flow;
  await flow.load(notices.map(({ index }) => index!));
  const before = new Map(notices.map(({ index }) => [index!, flow.progress(index!).outcome]));
  for (const { index, notice } of notices) recordOutcome(flow, index!, notice);
  const changed = [...before].filter(([index, outcome]) => flow.progress(index).outcome !== outcome);

  const affected = new Set(undecidedMembers(flow));
  for (const [index] of changed) for (const dependant of flow.member(index).dependants) affected.add(dependant);
  await flow.load(affected);
  for (const [index, outcome] of changed) countChange(flow, flow.member(index), outcome);

  const decide = await decideOn(flow, affected);
  const hasEnded = totalOf(head.ended) === head.size && head.undecided === undefined;
  recordEnd(flow, hasEnded ? head.ended : undefined, { notices, decide }, nowMs);
  return { writes: flow.writes(), decide };
}

function undecidedMembers({ head }: StoredFlow): number[] {
  return (head.undecided ?? []).flatMap((chunk) => {
    const first = chunk * CHUNK_MEMBERS;
    return Array.from({ length: Math.min(CHUNK_MEMBERS, head.size - first) }, (_, offset) => first + offset);
  });
}

function countChange(flow: StoredFlow, { index, dependants }: Member, before: Outcome | undefined): void {
  const { outcome, decision, cause = index } = flow.progress(index);
  moveInTally(flow.head.ended, before, outcome);
  for (const dependant of dependants) {
    const progress = flow.edit(dependant);
    progress.ended ??= {};
    moveInTally(progress.ended, before, outcome);
    if (outcome === 'dead') progress.cause = decision === 'resume' ? index : cause;
  }
}

/** Decides on as many members as one commit allows, and notes the chunks of the others in the head. */
async function decideOn(flow: StoredFlow, indexes: Iterable<number>): Promise<Decision[]> {
  const due: { readonly member: Member; readonly to: Decision['to'] }[] = [];
  const undecided = new Set<number>();
  for (const index of indexes) {
    const member = flow.member(index);
    const { outcome, decision = 'suspend', ended = {} } = flow.progress(index);
    const isSettled = member.after.length === 0 || decision === 'resume' || outcome === 'cancelled';
    const to = wantedFor(member, ended);
    if (isSettled || to === decision) continue;
    if (due.length < LIMITS.entriesMax) due.push({ member, to });
    else undecided.add(chunkOf(index));
  }
  flow.head.undecided = undecided.size === 0 ? undefined : [...undecided];
  const causeOf = ({ index }: Member): number => flow.progress(index).cause!;
  await flow.load(due.filter(({ to }) => to === 'fail').map(({ member }) => causeOf(member)));
  return due.map(({ member, to }) => {
    flow.edit(member.index).decision = to;
    const id = member.jobId;
    return to === 'fail' ? { id, to, error: dependencyDead(flow.member(causeOf(member))) } : { id, to };
  });
}

function wantedFor({ after, ifFailed }: Member, ended: Tally): Decision['to'] {
  if (ifFailed === 'stop' && (ended.cancelled ?? 0) > 0) return 'cancel';
  if (ifFailed === 'stop' && (ended.dead ?? 0) > 0) return 'fail';
  return totalOf(ended) === after.length ? 'resume' : 'suspend';
}

function dependencyDead({ key, jobId }: Member): JobError {
  return {
    class: 'DependencyDead',
    message: `This job depends on ${describedValue(key)} (job ${jobId}), which is dead. Retry that job or the flow.`,
  };
}
