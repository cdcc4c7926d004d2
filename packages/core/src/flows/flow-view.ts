/** Turns stored flows into what `Flows` returns. */
import type {
  FlowCounts,
  FlowDetail,
  FlowId,
  FlowMember,
  FlowRow,
  JobFlow,
  JobState,
  JobStore,
} from '@holdfast/contract';
import { STORE_LIMITS as LIMITS } from '@holdfast/contract/internal';
import { chunksOf } from '../runtime/chunks.js';
import { sortByDependencies } from './dependency-order.js';
import { type FlowHead, type Intake, keptUntil, totalOf } from './storage/flow-records.js';
import { inKeyOrder, type Member, type StoredFlow } from './storage/stored-flow.js';

const AWAITED_JOBS_LISTED = 10;

export function countsOf({ kind, size, ended }: FlowHead, intake: Intake | undefined): FlowCounts {
  const { completed = 0, dead = 0, cancelled = 0 } = ended;
  return { total: kind === 'flow' ? size : (intake?.added ?? totalOf(ended)), completed, dead, cancelled };
}

export function toRow(id: FlowId, head: FlowHead, intake: Intake | undefined): FlowRow {
  const { kind, name, createdAtMs, end } = head;
  return {
    id,
    kind,
    ...(name !== undefined && { name }),
    state: end?.state ?? 'running',
    counts: countsOf(head, intake),
    createdAtMs,
    ...(end !== undefined && { endedAtMs: end.atMs, ...keptUntil(end) }),
    ...(intake?.sealByMs !== undefined && { sealByMs: intake.sealByMs }),
  };
}

export function hasDependencies({ head }: StoredFlow, { after }: Member): boolean {
  return head.kind === 'batch' || after.length > 0;
}

/** Whether the job was stored suspended and has not been released, so that it has never run. */
export function isHeldBack(flow: StoredFlow, member: Member): boolean {
  return hasDependencies(flow, member) && flow.progress(member.index).decision !== 'resume';
}

export async function toDetail(flow: StoredFlow, store: JobStore): Promise<FlowDetail> {
  const all = await flow.loadAll();
  const states = await statesOf(flow, all, store);
  const dead = all.filter(({ index }) => states[index] === 'dead').map(({ index }) => index);
  const endings = new Map((await flow.endings(dead)).map((ending, position) => [dead[position], ending]));
  const causes = causesOf(flow, all);
  const members = inKeyOrder(all).map((member): FlowMember => {
    const { index, key, jobId, queue, name, ifFailed } = member;
    const [state, ending, cause] = [states[index]!, endings.get(index), causes.get(index)];
    return {
      key,
      jobId,
      queue,
      name,
      after: member.after.map((dependency) => all[dependency]!.key),
      ifFailed,
      ...stateOf(flow, member, state),
      ...(ending?.event === 'dead' && { error: ending.error }),
      ...(cause !== undefined && state === flow.progress(index).outcome && { cause: cause.key }),
    };
  });
  const intake = intakeOf(flow);
  return { ...toRow(flow.id, flow.head, intake), members, ...(intake && { queues: intake.queues }) };
}

/** @param index Absent for a job that was added to a batch. */
export async function toJobFlow(
  flow: StoredFlow,
  index: number | undefined,
  isSuspended: boolean,
  store: JobStore,
): Promise<JobFlow> {
  const row = toRow(flow.id, flow.head, intakeOf(flow));
  if (index === undefined) return { flow: row };
  await flow.load([index]);
  const member = flow.member(index);
  const place = { flow: row, key: member.key };
  if (isSuspended) return { ...place, waitsFor: await awaitedBy(flow, member, row.counts, store) };
  const cause = isHeldBack(flow, member) ? causesOf(flow, await flow.loadAll()).get(index) : undefined;
  return cause === undefined ? place : { ...place, cause: { key: cause.key, jobId: cause.jobId } };
}

function intakeOf(flow: StoredFlow): Intake | undefined {
  return flow.head.kind === 'batch' ? flow.intake : undefined;
}

async function awaitedBy(
  flow: StoredFlow,
  { after }: Member,
  counts: FlowCounts,
  store: JobStore,
): Promise<NonNullable<JobFlow['waitsFor']>> {
  if (flow.head.kind === 'batch')
    return { total: { value: counts.total - totalOf(counts), relation: 'exact' }, jobs: [] };
  await flow.load(after);
  const unfinished = after.filter((index) => flow.progress(index).outcome === undefined);
  const listed = unfinished.slice(0, AWAITED_JOBS_LISTED).map((index) => flow.member(index));
  const states = await statesOf(flow, listed, store);
  const jobs = listed.map((member, position) => ({
    key: member.key,
    jobId: member.jobId,
    ...stateOf(flow, member, states[position]!),
  }));
  return { total: { value: unfinished.length, relation: 'exact' }, jobs };
}

function stateOf(flow: StoredFlow, member: Member, state: JobState): Pick<FlowMember, 'state' | 'suspended'> {
  return state === 'scheduled' && isHeldBack(flow, member) ? { state, suspended: true } : { state };
}

/** Asks the store only about the jobs whose state can still change. */
async function statesOf(flow: StoredFlow, members: readonly Member[], store: JobStore): Promise<JobState[]> {
  const changeable = members.filter(({ index }) => (flow.progress(index).outcome ?? 'dead') === 'dead');
  const current = new Map<Member, JobState>();
  for (const chunk of chunksOf(changeable, LIMITS.entriesMax)) {
    const states = await store.jobStates(chunk.map(({ jobId }) => jobId));
    for (const [position, state] of states.entries()) if (state !== 'missing') current.set(chunk[position]!, state);
  }
  // A job that was deleted before its notice was handled counts as unfinished until then.
  const unfinished = (member: Member): JobState => (isHeldBack(flow, member) ? 'scheduled' : 'leased');
  return members.map((member) => current.get(member) ?? flow.progress(member.index).outcome ?? unfinished(member));
}

/**
 * For each member that its dependencies ended, the member at which that began. Derived from the outcomes, because the
 * cause that was recorded at the time may have been retried since.
 */
function causesOf(flow: StoredFlow, members: readonly Member[]): Map<number, Member> {
  const causes = new Map<number, Member>();
  const outcomeOf = (index: number) => flow.progress(index).outcome;
  for (const index of sortByDependencies(members.map(({ after }) => after)).order ?? []) {
    const { outcome, decision } = flow.progress(index);
    const wasStopped =
      outcome === 'dead' ? isHeldBack(flow, members[index]!) : outcome === 'cancelled' && decision === 'cancel';
    if (!wasStopped) continue;
    const { after } = members[index]!;
    const source =
      after.find((other) => outcomeOf(other) === outcome) ?? after.find((other) => outcomeOf(other) === 'cancelled');
    if (source !== undefined) causes.set(index, causes.get(source) ?? members[source]!);
  }
  return causes;
}
