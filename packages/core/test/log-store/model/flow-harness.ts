import type { Decision } from '@holdfast/contract';
import { NOTICES_NAMESPACE, type Notice, parseNotice } from '@holdfast/contract/internal';
import type { EngineCommit, EngineJob, FlowOptions } from '../../../src/log-store/engine/engine-calls.js';
import { inColumns } from '../../../src/log-store/engine/enqueue/engine-jobs.js';
import { type EngineHarness, SHAPE } from './engine-harness.js';
import { allEntries, commit, put } from './entry-harness.js';

export const DEPENDENCY_DEAD = { class: 'DependencyDead', message: 'a dependency is dead' };
const HOUR_MS = 3_600_000;

type FlowJob = Partial<EngineJob> & FlowOptions;

export function commitOf(jobs: readonly FlowJob[]): EngineCommit {
  return {
    writes: [put('flow', 'stored', { jobCount: jobs.length })],
    jobs: inColumns(jobs.map((job) => ({ shape: SHAPE, payload: '{}', ...job }))),
    flowOptions: jobs,
  };
}

export function decide(harness: EngineHarness, to: Decision['to'], ...ids: number[]): void {
  const decisions = ids.map((number): Decision => {
    const id = harness.text(number);
    return to === 'fail' ? { id, to, error: DEPENDENCY_DEAD } : { id, to };
  });
  commit(harness, { writes: [put('flow', to)], decide: decisions });
}

export function noticesOf(harness: EngineHarness): Notice[] {
  return allEntries(harness, NOTICES_NAMESPACE).map(({ value }) => parseNotice(value)!);
}

/** The jobs of `flowSteps`, by their tags, and the state in which the steps leave them. */
export const FLOW_ENDS = {
  acked: 'completed',
  redriven: 'ready',
  withdrawn: 'cancelled',
  overdue: 'dead',
  removed: undefined,
  cancelled: 'cancelled',
  expired: 'cancelled',
  resumed: 'ready',
  failed: 'dead',
  suspendedAgain: 'scheduled',
  dependency: 'cancelled',
  revived: 'ready',
  notDue: 'scheduled',
  becameDue: 'ready',
  transferred: 'scheduled',
} as const;

type Tag = keyof typeof FLOW_ENDS;
export const FLOW_TAGS = Object.keys(FLOW_ENDS) as Tag[];

const OPTIONS: Partial<Record<Tag, FlowJob>> = {
  overdue: { shape: { ...SHAPE, maxAttempts: 1 } },
  expired: { expiresInMs: 1000 },
  resumed: { expiresInMs: HOUR_MS },
  suspendedAgain: { expiresInMs: 1000, group: 'g' },
  notDue: { delayMs: HOUR_MS },
  becameDue: { delayMs: 1000 },
};

/** Steps that take tagged jobs through every kind of end and decision. No step leaves a job leased. */
export function flowSteps(harness: EngineHarness, firstId = 1): (() => unknown)[] {
  const ids = (...tags: Tag[]) => tags.map((tag) => firstId + FLOW_TAGS.indexOf(tag));
  const jobs = FLOW_TAGS.map((noticeTag, index) => {
    return {
      noticeTag,
      ...(index >= FLOW_TAGS.indexOf('removed') && { suspended: true as const }),
      ...OPTIONS[noticeTag],
    };
  });
  const claim = (leaseMs = 30_000) => harness.claim({ limit: 1, leaseMs })[0]!;
  return [
    () => commit(harness, commitOf(jobs)),
    () => harness.ack({ ...claim(), result: 'größe' }),
    () => harness.fail(claim(), 'dead'),
    () => harness.fail(claim(), 'cancel'),
    () => [claim(100), harness.advance(100)],
    () => harness.act('redrive', harness.ids(...ids('redriven'))),
    () => harness.act('remove', harness.ids(...ids('removed'))),
    () => harness.act('cancel', harness.ids(...ids('cancelled'))),
    () => decide(harness, 'fail', ...ids('failed', 'suspendedAgain', 'revived', 'notDue')),
    () => decide(harness, 'suspend', ...ids('suspendedAgain')),
    () => decide(harness, 'cancel', ...ids('dependency')),
    () => decide(harness, 'resume', ...ids('resumed', 'revived', 'notDue', 'becameDue')),
    () => harness.act({ kind: 'transfer', queue: 'files' }, harness.ids(...ids('transferred'))),
    () => harness.advance(1000),
  ];
}
