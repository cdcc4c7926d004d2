import type { Decision, JobError } from '@holdfast/contract';
import { flowKeys } from '../storage/flow-keys.js';
import { guardedWrite, type Intake, moveInTally, totalOf } from '../storage/flow-records.js';
import type { StoredFlow } from '../storage/stored-flow.js';
import { type FlowChange, type MemberNotice, outcomeOf, recordEnd, recordOutcome } from './flow-change.js';

const CALLBACK = 0;

/** Counts the outcomes in the notices, and decides on the callback. */
export async function advanceBatch(
  batch: StoredFlow,
  notices: readonly MemberNotice[],
  nowMs: number,
): Promise<FlowChange> {
  const { head, intake, intakeEntry } = batch;
  for (const { index, notice } of notices) {
    if (index === CALLBACK) recordOutcome(batch, CALLBACK, notice);
    else moveInTally(head.ended, notice.event === 'revived' ? 'dead' : undefined, outcomeOf(notice));
  }
  const isOpen = intake.sealByMs !== undefined && nowMs < intake.sealByMs;
  const allEnded = totalOf(head.ended) === intake.added;
  // After a repair, a notice may have been counted twice.
  const mayRelease = allEnded && !(await batch.awaitsReconciliation());
  const decide = decideOnCallback(batch, wantedFor(intake, isOpen, mayRelease));

  const { outcome } = batch.progress(CALLBACK);
  const ended = { ...head.ended };
  moveInTally(ended, undefined, outcome);
  const hasEnded = allEnded && !isOpen && outcome !== undefined;
  recordEnd(batch, hasEnded ? ended : undefined, { notices, decide }, nowMs);

  // Rewriting the intake makes a decision conflict with a concurrent `add`. Counting alone leaves producers alone.
  const writes = batch.writes();
  if (decide.length > 0 || (intakeEntry.dueAtMs !== undefined && intakeEntry.dueAtMs <= nowMs)) {
    writes.push(
      guardedWrite(flowKeys.intake(batch.id), intake, intakeEntry.version, isOpen ? intake.sealByMs : undefined),
    );
  }
  return { writes, decide };
}

function wantedFor({ sealByMs, cancelled }: Intake, isOpen: boolean, mayRelease: boolean): Decision['to'] {
  if (cancelled) return 'cancel';
  if (sealByMs === undefined) return mayRelease ? 'resume' : 'suspend';
  return isOpen ? 'suspend' : 'fail';
}

function decideOnCallback(batch: StoredFlow, wanted: Decision['to']): Decision[] {
  const { outcome, decision = 'suspend' } = batch.progress(CALLBACK);
  // Only a suspended job can be cancelled. The notice of its revival causes the next pass.
  const to = wanted === 'cancel' && decision === 'fail' ? 'suspend' : wanted;
  if (decision === 'resume' || decision === to || outcome === 'cancelled') return [];
  batch.edit(CALLBACK).decision = to;
  const id = batch.member(CALLBACK).jobId;
  return [to === 'fail' ? { id, to, error: batchNotSealed(batch) } : { id, to }];
}

function batchNotSealed({ id, intake }: StoredFlow): JobError {
  return {
    class: 'BatchNotSealed',
    message:
      `The batch ${id} was neither sealed nor added to for ${intake.sealWithinMs} ms, so its producer may have ` +
      'stopped. Retry the batch to seal it with the jobs that it has.',
    origin: 'flow',
    endedBy: 'unrecoverable',
  };
}
