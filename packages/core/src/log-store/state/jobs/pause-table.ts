import type { Pause } from '../records/pause-records.js';
import type { SegmentBytes } from '../retention/segment-bytes.js';
import type { QueueLanes } from '../scheduling/lane.js';
import type { ShapeTable } from './shape-table.js';

/**
 * A live record that is not part of any job and must outlive its segment. Before deleting the segment, compaction
 * copies the record unchanged and calls `movedTo` with its new location and size.
 */
export interface MetadataRecord {
  readonly location: number;
  readonly recordBytes: number;
  movedTo(location: number, recordBytes: number): void;
}

/** Tracks paused queues. Both the engine and replay call `pause` and `resume` with the contents of the record. */
export class PauseTable {
  readonly #shapes: ShapeTable;
  readonly #metadataBytes: SegmentBytes;
  readonly #paused = new Set<QueueLanes>();
  /** Pauses that timed out. No record marks that, so a replay finds them again, and their records stay live. */
  readonly #lapsed = new Map<QueueLanes, Pause>();
  /** Cached, because it is read several times per turn and many queues may be paused. May be early but never late. */
  #nextEndMs = Number.POSITIVE_INFINITY;

  /** @param facts tracks the live bytes of PAUSE records */
  constructor(shapes: ShapeTable, metadataBytes: SegmentBytes) {
    this.#shapes = shapes;
    this.#metadataBytes = metadataBytes;
  }

  /** Applies PAUSE. */
  pause(name: string, pause: Pause): void {
    const queue = this.#shapes.queueFor(name);
    this.#dropFact(queue.pause ?? this.#lapsed.get(queue));
    this.#metadataBytes.add(pause.location, pause.recordBytes);
    queue.pause = pause;
    this.#paused.add(queue);
    this.#lapsed.delete(queue);
    this.#nextEndMs = Math.min(this.#nextEndMs, endOf(pause));
  }

  /** Applies RESUME. @returns the queue, if it was paused */
  resume(name: string): QueueLanes | undefined {
    const queue = this.#shapes.queue(name);
    if (queue?.pause === undefined) return undefined;
    this.#dropFact(queue.pause);
    this.#end(queue);
    return queue;
  }

  /** The wall-clock time at which to call `endDue`. Infinity if no pause has a time limit. */
  get nextEndMs(): number {
    return this.#nextEndMs;
  }

  /** Ends the pauses that have timed out. @returns their queues */
  endDue(nowMs: number): readonly QueueLanes[] {
    if (nowMs < this.#nextEndMs) return NO_QUEUES;
    const ended: QueueLanes[] = [];
    this.#nextEndMs = Number.POSITIVE_INFINITY;
    for (const queue of this.#paused) {
      const endMs = endOf(queue.pause);
      if (endMs <= nowMs) ended.push(queue);
      else this.#nextEndMs = Math.min(this.#nextEndMs, endMs);
    }
    for (const queue of ended) {
      this.#lapsed.set(queue, queue.pause!);
      this.#end(queue);
    }
    return ended;
  }

  *facts(): Iterable<MetadataRecord> {
    for (const queue of this.#paused) {
      const { pause } = queue;
      if (pause === undefined) continue;
      const { location, recordBytes } = pause;
      const movedTo = (to: number, bytes: number) => {
        queue.pause = this.#moved(pause, to, bytes);
      };
      yield { location, recordBytes, movedTo };
    }
    for (const [queue, pause] of this.#lapsed) {
      const { location, recordBytes } = pause;
      const movedTo = (to: number, bytes: number) => {
        this.#lapsed.set(queue, this.#moved(pause, to, bytes));
      };
      yield { location, recordBytes, movedTo };
    }
  }

  #moved(pause: Pause, location: number, recordBytes: number): Pause {
    this.#dropFact(pause);
    this.#metadataBytes.add(location, recordBytes);
    return { ...pause, location, recordBytes };
  }

  #dropFact(pause: Pause | undefined): void {
    if (pause !== undefined) this.#metadataBytes.remove(pause.location, pause.recordBytes);
  }

  #end(queue: QueueLanes): void {
    queue.pause = undefined;
    this.#paused.delete(queue);
  }
}

const NO_QUEUES: readonly QueueLanes[] = [];

/** The wall-clock time at which the pause times out, or Infinity. */
function endOf(pause: Pause | undefined): number {
  return pause === undefined || pause.untilMs === 0 ? Number.POSITIVE_INFINITY : pause.untilMs;
}
