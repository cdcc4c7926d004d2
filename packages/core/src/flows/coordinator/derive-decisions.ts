import type { Decision, JobStore } from '@holdfast/contract';
import { sortByDependencies } from '../dependency-order.js';
import { isHeldBack } from '../flow-view.js';
import { type FoundState, pendingRevivals, statesOf } from '../storage/current-states.js';
import { moveInTally, type Outcome, type Tally, totalOf } from '../storage/flow-records.js';
import type { Member, StoredFlow } from '../storage/stored-flow.js';

export interface MemberDecision {
  readonly member: Member;
  readonly to: Decision['to'];
  /** For `fail`: the dead job that has run. */
  readonly cause?: Member | undefined;
}

/** What a member means for its dependants, once all decisions have taken effect. */
interface Effect {
  readonly outcome: Outcome | undefined;
  /** Whether the flow has recorded that end, so that a dependant can read it. */
  readonly isRecorded: boolean;
  readonly cause?: Member | undefined;
}

const OUTCOME_OF_DECISION = { fail: 'dead', cancel: 'cancelled', suspend: undefined, resume: undefined } as const;

export function wantedFor({ after, ifFailed }: Member, ended: Tally): Decision['to'] {
  if (ifFailed === 'stop' && (ended.cancelled ?? 0) > 0) return 'cancel';
  if (ifFailed === 'stop' && (ended.dead ?? 0) > 0) return 'fail';
  return totalOf(ended) === after.length ? 'resume' : 'suspend';
}

/** Whether a member's dependencies still determine its state. */
export function awaitsDecision(flow: StoredFlow, member: Member): boolean {
  return isHeldBack(flow, member) && (flow.progress(member.index).outcome ?? 'dead') === 'dead';
}

/**
 * Derives the state of every member that has not been released from the current states of those that have, and returns
 * the decisions that lead there. A failed job is only ever suspended; the next pass decides on it again.
 */
export async function deriveDecisions(flow: StoredFlow): Promise<MemberDecision[]> {
  const members = await flow.loadAll();
  const dead = members.filter(({ index }) => flow.progress(index).outcome === 'dead');
  const states = await flow.readStore((store) => recheckDead(store, flow, dead));
  const effects: Effect[] = [];
  const decisions: MemberDecision[] = [];
  for (const index of sortByDependencies(members.map(({ after }) => after)).order ?? []) {
    const [member, state] = [members[index]!, states.get(index)];
    // Reconciliation can mistake a released job for a waiting one. This one is dead although nothing has failed it.
    if (state === 'dead' && flow.progress(index).decision === 'suspend') flow.edit(index).decision = 'resume';
    const { outcome, decision = 'suspend', cause: named = index } = flow.progress(index);
    const current = state === undefined || state === 'dead' ? outcome : undefined;
    if (state === 'missing') effects[index] = { outcome: 'cancelled', isRecorded: true };
    else if (!awaitsDecision(flow, member)) effects[index] = { outcome: current, isRecorded: true, cause: member };
    else {
      const wanted = decisionFor(member, effects);
      const hasFailed = decision === 'fail' || state === 'dead';
      const staysFailed = wanted.to === 'fail' && effects[named]?.outcome === 'dead';
      if (hasFailed && !staysFailed) decisions.push({ member, to: 'suspend' });
      else if (wanted.to !== decision) decisions.push(wanted);
      const expected = OUTCOME_OF_DECISION[wanted.to];
      effects[index] = { outcome: expected, isRecorded: expected === current, cause: wanted.cause };
    }
  }
  return decisions;
}

function decisionFor(member: Member, effects: readonly Effect[]): MemberDecision {
  const dependencies = member.after.map((index) => effects[index]!);
  const ended: Tally = {};
  for (const { outcome } of dependencies) moveInTally(ended, undefined, outcome);
  const to = wantedFor(member, ended);
  if (to === 'fail') return { member, to, cause: dependencies.find(({ outcome }) => outcome === 'dead')?.cause };
  return { member, to: to === 'resume' && !dependencies.every(({ isRecorded }) => isRecorded) ? 'suspend' : to };
}

/** Death is the only outcome that can change: the job may have been retried or deleted. Returns states by index. */
async function recheckDead(
  store: JobStore,
  { id }: StoredFlow,
  dead: readonly Member[],
): Promise<Map<number, FoundState>> {
  const jobIds = dead.map(({ jobId }) => jobId);
  const found = await statesOf(store, jobIds);
  const states = new Map(dead.map(({ index }, position) => [index, found[position]!]));
  // A job is also missing if it was retried, has completed and was not retained. It is dead until its notices say so.
  for (const { index } of found.includes('missing') ? await pendingRevivals(store, id) : []) {
    if (states.get(index!) === 'missing') states.delete(index!);
  }
  return states;
}
