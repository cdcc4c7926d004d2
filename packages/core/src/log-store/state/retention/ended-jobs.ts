import type { QueueRetention } from '@holdfast/contract';
import { entryBytesOf } from '@holdfast/contract/internal';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import type { RunMetas } from '../jobs/run-metas.js';
import type { Forgotten, ForgottenDead, RecordPlace } from '../records/forgotten-record.js';
import type { QueueLanes } from '../scheduling/lane.js';
import { RetentionHeap } from './retention-heap.js';
import type { RetentionRing } from './retention-ring.js';
import type { SegmentBytes } from './segment-bytes.js';

/**
 * Retention of finished jobs: one RetentionRing per queue and state, and a heap of the times at which they need
 * pruning.
 */
export class EndedJobs {
  readonly dues = new RetentionHeap();
  readonly #columns: JobColumns;
  readonly #runMetas: RunMetas;
  readonly #metadataBytes: SegmentBytes;
  readonly #forget: (slot: number) => number;
  readonly #place = (slot: number, position: number): void => {
    this.#columns.position[slot] = position;
  };

  /**
   * @param facts tracks the live bytes of FORGOTTEN and FORGOTTEN_DEAD records
   * @param forget deletes a job from the table and returns its id
   */
  constructor(columns: JobColumns, runMetas: RunMetas, metadataBytes: SegmentBytes, forget: (slot: number) => number) {
    this.#columns = columns;
    this.#runMetas = runMetas;
    this.#metadataBytes = metadataBytes;
    this.#forget = forget;
  }

  /** Retains a finished job. @returns the id of the job that was evicted to make space, or 0 */
  keep(ring: RetentionRing, slot: number, token: number, order: number, resultBytes: number): number {
    const overflow = ring.keeps ? ring.takeOverflow() : slot;
    if (overflow !== slot) {
      const { payloadBytes, updatedAtMs } = this.#columns;
      const bytes = payloadBytes.at(slot) + resultBytes + entryBytesOf(this.#runMetas.at(slot));
      ring.push(slot, token, order, bytes, this.#place);
      this.dues.watch(ring, ring.nextDueMs(updatedAtMs[slot]!));
    }
    if (overflow === NONE) return 0;
    this.#watchOldest(ring);
    return this.#forget(overflow);
  }

  /** Changes the size of a retained job, whose RUN_META follows its MOVE. */
  resize(ring: RetentionRing | undefined, slot: number, byBytes: number): void {
    if (ring === undefined) return;
    ring.resize(this.#columns.position[slot]!, byBytes);
    this.dues.watch(ring, ring.nextDueMs(this.#columns.updatedAtMs[slot]!));
  }

  /** Applies new bounds. The jobs that exceed them are deleted from the next turn on. */
  setRetention(queue: QueueLanes, retention: QueueRetention): void {
    for (const state of ['completed', 'cancelled', 'dead'] as const) {
      queue[state].setBounds(retention[state]);
      if (queue[state].size > 0) this.dues.watch(queue[state], 0);
    }
  }

  /** Evicts the jobs that a replay kept only because it did not know the stored counts yet. */
  trim({ completed, cancelled }: QueueLanes): void {
    for (const ring of [completed, cancelled]) while (ring.isOverfull) this.#forget(ring.takeOverflow());
  }

  /** Removes a job that was deleted or redriven. This may sort the ring, which invalidates `position`. */
  leave(ring: RetentionRing | undefined, position: number): void {
    if (ring === undefined) return;
    ring.removeAt(position);
    this.#watchOldest(ring);
  }

  /**
   * Called after the oldest job left. If the clock was set back, the next job has an earlier end time and is due
   * sooner.
   */
  #watchOldest(ring: RetentionRing): void {
    const oldest = ring.oldest;
    const untilMs = oldest === NONE ? undefined : ring.keptUntilMs(this.#columns.updatedAtMs[oldest]!);
    if (untilMs !== undefined) this.dues.watch(ring, untilMs);
  }

  forgotten(
    queue: QueueLanes,
    { completedBelow, cancelledBelow }: Forgotten,
    { location, recordBytes }: RecordPlace,
  ): void {
    const fact = { completedBelow, cancelledBelow, location, recordBytes };
    queue.forgottenRecord = this.#supersede(fact, queue.forgottenRecord);
    this.#forgetBelow(queue.completed, completedBelow);
    this.#forgetBelow(queue.cancelled, cancelledBelow);
  }

  forgottenDead(
    queue: QueueLanes,
    { deadBelow, groupedBelow }: ForgottenDead,
    { location, recordBytes }: RecordPlace,
  ): void {
    const fact = { deadBelow, groupedBelow, location, recordBytes };
    queue.forgottenDeadRecord = this.#supersede(fact, queue.forgottenDeadRecord);
    // Unless grouped jobs are spared, they are in `dead`, and some may be older than its last bound.
    this.#forgetBelow(queue.dead, queue.sparesGroups ? deadBelow : Math.min(deadBelow, groupedBelow ?? deadBelow));
    this.#forgetBelow(queue.spared, groupedBelow ?? deadBelow);
  }

  /** Moves the queue's dead jobs that have a group into or out of the reach of retention. */
  spareGroups(queue: QueueLanes, spares: boolean, hasGroup: (slot: number) => boolean): void {
    if (queue.sparesGroups === spares) return;
    queue.sparesGroups = spares;
    const [from, to] = spares ? [queue.dead, queue.spared] : [queue.spared, queue.dead];
    this.#move(from, to, hasGroup);
  }

  /** Moves the dead members of flows out of the reach of retention, after a replay. */
  spareMembers({ dead, spared, deadMembers }: QueueLanes): void {
    const { flowMembers } = this.#columns;
    if (flowMembers.count === 0) return;
    for (const from of [dead, spared]) this.#move(from, deadMembers, (slot) => flowMembers.has(slot));
  }

  #move(from: RetentionRing, to: RetentionRing, matches: (slot: number) => boolean): void {
    for (const slot of from.slots().filter(matches)) {
      const position = this.#columns.position[slot]!;
      from.removeAt(position);
      this.keep(to, slot, from.tokenAt(position), from.orderAt(position), 0);
    }
    this.#watchOldest(from);
  }

  /** Counts a new metadata record as live in place of the one it supersedes. */
  #supersede<Fact extends RecordPlace>(fact: Fact, before: RecordPlace | undefined): Fact {
    if (before !== undefined) this.#metadataBytes.remove(before.location, before.recordBytes);
    this.#metadataBytes.add(fact.location, fact.recordBytes);
    return fact;
  }

  #forgetBelow(ring: RetentionRing, order: number): void {
    for (let slot = ring.takeBelow(order); slot !== NONE; slot = ring.takeBelow(order)) this.#forget(slot);
  }
}
