import type { Decision, JobError } from '@holdfast/contract';
import { describedValue, STORE_LIMITS as LIMITS } from '@holdfast/contract/internal';
import { statesOf } from '../storage/current-states.js';
import { moveInTally, type Outcome, sectionOf, totalOf } from '../storage/flow-records.js';
import type { Member, StoredFlow } from '../storage/stored-flow.js';
import { awaitsDecision, deriveDecisions, type MemberDecision, wantedFor } from './derive-decisions.js';
import { type FlowChange, type MemberNotice, recordEnd, recordOutcome } from './flow-change.js';

/** Records the outcomes in the notices, updates the counters of the dependants, and decides on those. */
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

  const affected = new Set(before.keys());
  for (const [index] of changed) for (const dependant of flow.member(index).dependants) affected.add(dependant);
  await flow.load(affected);
  for (const [index, outcome] of changed) countChange(flow, flow.member(index), outcome);

  const isSteady = head.undecided === undefined && notices.every(({ notice }) => notice.event !== 'revived');
  const failures = isSteady ? await plainFailures(flow, [...before.keys()]) : undefined;
  for (const { member } of failures ?? []) affected.delete(member.index);
  const releases = failures && plainReleases(flow, affected);
  const decide = recordDecisions(flow, releases ? [...failures, ...releases] : await deriveDecisions(flow));
  const hasEnded = totalOf(head.ended) === head.size && head.undecided === undefined;
  recordEnd(flow, hasEnded ? head.ended : undefined, { notices, decide }, nowMs);
  return { writes: flow.writes(), decide };
}

function countChange(flow: StoredFlow, { index, dependants }: Member, before: Outcome | undefined): void {
  const { outcome } = flow.progress(index);
  moveInTally(flow.head.ended, before, outcome);
  for (const dependant of dependants) {
    const progress = flow.edit(dependant);
    progress.ended ??= {};
    moveInTally(progress.ended, before, outcome);
  }
}

/**
 * Fails the members that wait, directly or indirectly, for one of `indexes` that has run and died. Reads only those.
 * @returns `undefined` if a retry, deletion or cancellation may call for another decision
 */
async function plainFailures(flow: StoredFlow, indexes: readonly number[]): Promise<MemberDecision[] | undefined> {
  const dead = indexes.filter((index) => flow.progress(index).outcome === 'dead').map((index) => flow.member(index));
  const causes = dead.filter((member) => !awaitsDecision(flow, member));
  const failures = new Map<number, MemberDecision>();
  const pending = causes.map((cause) => ({ cause, dependants: cause.dependants }));
  for (const { cause, dependants } of pending) {
    await flow.load(dependants);
    for (const index of dependants) {
      const member = flow.member(index);
      const { outcome, decision = 'suspend', ended } = flow.progress(index);
      const isUndecided = decision === 'suspend' && awaitsDecision(flow, member) && !failures.has(index);
      if (!isUndecided || member.ifFailed === 'run') continue;
      if (outcome !== undefined || ended?.cancelled) return undefined;
      failures.set(index, { member, to: 'fail', cause });
      pending.push({ cause, dependants: member.dependants });
    }
  }
  if (failures.size === 0) return [];
  const jobIds = causes.map(({ jobId }) => jobId);
  const states = await flow.readStore((store) => statesOf(store, jobIds));
  return states.every((state) => state === 'dead') ? [...failures.values()] : undefined;
}

/**
 * Releases the members whose dependencies have all completed. That is final, so the rest of the flow need not be read.
 * @returns `undefined` if a member may need any other decision
 */
function plainReleases(flow: StoredFlow, indexes: Iterable<number>): MemberDecision[] | undefined {
  const releases: MemberDecision[] = [];
  for (const index of indexes) {
    const member = flow.member(index);
    const { outcome, decision = 'suspend', ended = {} } = flow.progress(index);
    if (!awaitsDecision(flow, member)) continue;
    if (outcome === 'dead' && decision !== 'fail') return undefined;
    if (decision === 'suspend' && ended.completed === member.after.length) releases.push({ member, to: 'resume' });
    else if (wantedFor(member, ended) !== decision) return undefined;
  }
  return releases;
}

/** Records as many decisions as one commit allows. The others, and the jobs that are revived, need another pass. */
function recordDecisions(flow: StoredFlow, decisions: readonly MemberDecision[]): Decision[] {
  const left = decisions.filter(({ to }, position) => to === 'suspend' || position >= LIMITS.entriesMax);
  flow.head.undecided = left.length === 0 ? undefined : [...new Set(left.map(({ member }) => sectionOf(member.index)))];
  return decisions.slice(0, LIMITS.entriesMax).map(({ member: { index, jobId: id }, to, cause }) => {
    flow.edit(index).decision = to;
    if (to !== 'fail') return { id, to };
    flow.edit(index).cause = cause!.index;
    return { id, to, error: dependencyDead(cause!) };
  });
}

/** Error groups ignore quoted text, so the dependants of jobs with one name form one group. */
function dependencyDead({ key, name, jobId }: Member): JobError {
  return {
    class: 'DependencyDead',
    message: `This job depends on ${describedValue(key)} (${name} job "${jobId}"), which is dead. Retry it or the flow.`,
    origin: 'flow',
    endedBy: 'unrecoverable',
  };
}
