import type { Clock } from '@holdfast/contract';
import type { JobTable } from '../../state/jobs/job-table.js';
import {
  ACTION_PARTS,
  actionBodyBytes,
  encodeActionHead,
  encodeActionItem,
  NO_ACTOR,
} from '../../state/records/action-records.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits } from '../commit/commits.js';
import { hasListeners } from '../entries/cancel-plan.js';
import type { Notices } from '../entries/notices.js';
import type { EndWaits } from '../events/end-waits.js';
import type { Events } from '../events/events.js';

export interface ExpiredJobParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly events: Events;
  readonly ends: EndWaits;
  readonly notices: Notices;
  readonly clock: Clock;
}

/** Expired jobs cancelled per turn. If more remain, the next turn follows immediately. */
const EXPIRED_BATCH = 10_000;
/** With a listener, each job can need a notice and a copy. */
const LISTENED_BATCH = 1000;

/** Cancels jobs that were not started within their `expiresInMs`. */
export class ExpiredJobs {
  readonly #parts: ExpiredJobParts;

  constructor(parts: ExpiredJobParts) {
    this.#parts = parts;
  }

  /** Cancels one batch of expired jobs, in one record. */
  cancelDue(): void {
    const { table, clock } = this.#parts;
    const { expiries } = table;
    if (expiries.size === 0) return;
    const atMs = clock.now();
    if (expiries.nextMs > atMs) return;
    this.#write(atMs, expiries.firstDue(atMs, hasListeners(table, 'expired') ? LISTENED_BATCH : EXPIRED_BATCH));
  }

  #write(atMs: number, slots: readonly number[]): void {
    const { table, commits, events, ends, notices } = this.#parts;
    const { columns } = table;
    const parts = ACTION_PARTS.expire;
    const bodyBytes = actionBodyBytes(parts, NO_ACTOR, slots.length);
    for (const slot of slots) notices.prepare(slot, { event: 'cancelled' });
    notices.prepareCancellation(slots, { by: 'expiry' }, atMs);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.expire, bodyBytes);
    const writer = encodeActionHead(record, parts, { atMs, priority: 0, count: slots.length }, NO_ACTOR);
    for (const slot of slots) {
      const id = columns.id[slot]!;
      encodeActionItem(writer, parts, id, columns.history[slot]!);
      // The jobs behind this one in its queue may be claimable now.
      table.waiting.wake(table.shapeOf(slot).lane.queue);
      if (events.isOn) events.job('cancelled', slot);
      ends.failed(slot, 'cancelled');
      table.expire(slot, atMs, record.location);
    }
    notices.append(atMs);
    notices.copyJobs(atMs);
  }
}
