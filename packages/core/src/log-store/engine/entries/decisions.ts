import type { Decision } from '@holdfast/contract';
import { parseId } from '../../identity.js';
import { RECORD_HEADER_BYTES } from '../../log/log-record.js';
import { NONE } from '../../state/jobs/job-columns.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type DecidedOutcome, decideBodyBytes, encodeDecide } from '../../state/records/decide-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { errorAsStored } from '../../state/records/settle-records.js';
import type { Commits } from '../commit/commits.js';
import { type FeatureParts, storesDetails } from '../commit/log-features.js';
import { NOTICE_BYTES } from '../disk-space/store-full.js';
import type { EndWaits } from '../events/end-waits.js';
import type { Events } from '../events/events.js';
import type { Metrics } from '../metrics/metrics.js';
import type { Notices } from './notices.js';

export interface DecisionParts {
  readonly table: JobTable;
  readonly log: FeatureParts['log'];
  readonly commits: Commits;
  readonly notices: Notices;
  readonly events: Events;
  readonly ends: EndWaits;
  readonly metrics: Metrics;
  readonly storeTag: string;
}

/** A decision that applies to its job. */
export interface PlannedDecision {
  readonly slot: number;
  readonly decided: DecidedOutcome;
}

/** Applies the decisions of commits. */
export class Decisions {
  readonly #parts: DecisionParts;

  constructor(parts: DecisionParts) {
    this.#parts = parts;
  }

  /** Leaves out the decisions that do not apply. @param cancelled the slots of the jobs that the commit cancels */
  plan(decisions: readonly Decision[], cancelled: Iterable<number>, nowMs: number): PlannedDecision[] {
    const { table, storeTag } = this.#parts;
    const taken = new Set(cancelled);
    return decisions.flatMap((decision) => {
      const slot = table.ids.find(parseId(storeTag, decision.id) ?? 0);
      if (slot === NONE || taken.has(slot)) return [];
      const decided = outcomeOf(decision, table.columns.runAtMs[slot]! <= nowMs);
      if (!table.acceptsDecision(slot, decided)) return [];
      taken.add(slot);
      return [{ slot, decided }];
    });
  }

  /** An upper bound for what `apply` appends. */
  bytesOf({ slot, decided }: PlannedDecision): number {
    const bytes = RECORD_HEADER_BYTES + decideBodyBytes(decided, storesDetails(this.#parts.log));
    const deathBytes = decided.outcome === 'dead' ? this.#parts.notices.deathBytes(slot, decided.error) : 0;
    return deathBytes + (this.#parts.table.columns.tagged.has(slot) ? 2 * bytes + NOTICE_BYTES : bytes);
  }

  apply({ slot, decided }: PlannedDecision, atMs: number): void {
    const { table, log, commits, notices } = this.#parts;
    const withDetails = storesDetails(log);
    const { columns } = table;
    this.#report(slot, decided, atMs);
    const fields = { ...decided, atMs, id: columns.id[slot]!, previous: columns.history[slot]! };
    const record = commits.reserve(RECORD.decide, decideBodyBytes(fields, withDetails));
    encodeDecide(record, fields, withDetails);
    if (fields.outcome === 'dead') {
      table.kept.addError(slot, record.recordBytes, columns);
      fields.error = errorAsStored(fields.error, withDetails);
    }
    table.decide(slot, fields, record.location);
    notices.append(atMs);
  }

  #report(slot: number, decided: DecidedOutcome, atMs: number): void {
    const { table, notices, events, ends, metrics } = this.#parts;
    if (decided.outcome === 'dead') {
      notices.prepare(slot, { event: 'dead', error: decided.error });
      notices.prepareDeath(slot, decided.error);
      if (events.isOn) events.attemptEnded('dead', slot, decided.error);
      ends.failed(slot, 'dead', decided.error);
      metrics.totals.dead++;
    } else if (decided.outcome === 'cancelled') {
      notices.prepare(slot, { event: 'cancelled' });
      notices.prepareCancellation([slot], { by: 'dependency' }, atMs);
      if (events.isOn) events.job('cancelled', slot);
      ends.failed(slot, 'cancelled');
    } else if (table.hasFailed(slot)) {
      notices.prepare(slot, { event: 'revived' });
      if (events.isOn) events.job('redriven', slot);
    }
  }
}

function outcomeOf(decision: Decision, isDue: boolean): DecidedOutcome {
  if (decision.to === 'fail') return { outcome: 'dead', error: decision.error };
  if (decision.to === 'resume') return { outcome: isDue ? 'ready' : 'scheduled' };
  return { outcome: decision.to === 'cancel' ? 'cancelled' : 'suspended' };
}
