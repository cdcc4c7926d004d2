import type { JobError, Payload, StoreFullError } from '@holdfast/contract';
import { cutText, isInternalQueue } from '@holdfast/contract/rules';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { payloadLength } from '../../state/records/enqueue-record.js';
import type { EngineAck, EngineFail, EngineJobs, EngineLeaseRef } from '../engine-calls.js';
import { countOf } from '../enqueue/engine-jobs.js';
import { bytesForLeases, JOB_END_BYTES, LEASE_END_BYTES, storeFullError } from './store-full.js';

/** The part of the reserve that each kind of write has to leave: the less, the more it does to make room. */
const LEFT_PART = {
  /** Acts after which there are as many jobs as before. */
  change: 1,
  /** Jobs of Holdfast's own queues, which are how operators remove others. More than it takes to start them. */
  own: 1 / 2,
  /** Errors and reasons in full, and results: as long as jobs are started. */
  text: 1 / 3,
  result: 1 / 3,
  /** The ends of jobs that were started, cancels, pauses, the seal before a snapshot. */
  upkeep: 1 / 4,
  /** More than the smallest segment, of which an open makes a copy. */
  removal: 1 / 6,
} as const;

export type WritePurpose = keyof typeof LEFT_PART;

/** An ack as it is written. */
export interface FittingAck extends EngineAck {
  /** It was given with a result. */
  readonly hadNoRoom?: true;
}

const BRIEF_TEXT_BYTES = 80;
const CUT_MARK = ' [cut: disk full]';
/** So much of an error or a result is within JOB_END_BYTES, and always kept. */
const ALWAYS_KEPT_BYTES = 128;

/** What is kept of a text that has no room. */
export function briefText(text: string): string {
  const brief = cutText(text, BRIEF_TEXT_BYTES);
  return brief.length + CUT_MARK.length < text.length ? `${brief}${CUT_MARK}` : text;
}

/**
 * Shares out the room that is not for new jobs (docs/internals/recovery.md, "A full disk"), so that no call can use it up: a store without any
 * cannot even be opened to remove its jobs.
 */
export class DiskBudget {
  readonly #table: JobTable;
  readonly #log: SegmentedLog;

  constructor(table: JobTable, log: SegmentedLog) {
    this.#table = table;
    this.#log = log;
  }

  /** What may be written for this now, beside the ends of the leases. Asks the system. */
  bytesFor(use: WritePurpose): number {
    // A change may be what gets a full store going again, so it may have half of what is kept for the ends of jobs.
    const forEnds = use === 'change' ? (this.#table.columns.live * JOB_END_BYTES) / 2 : 0;
    const { space, pendingBytes } = this.#log;
    space.check();
    const bytes = space.beyond(LEFT_PART[use]);
    // Removals are short, and the way out.
    if (use === 'removal') return bytes - pendingBytes;
    const forLeases = bytesForLeases(this.#table);
    // A result that is left out is lost; an open that has no room for its copy loses nothing.
    if (use === 'result') return bytes - forLeases - pendingBytes;
    return Math.min(bytes - Math.max(forEnds, forLeases), space.copyableBytes - forLeases / 2) - pendingBytes;
  }

  /** Whether jobs may be enqueued whose records take so many bytes. */
  admits(jobs: EngineJobs, recordBytes: number): boolean {
    const bytes = recordBytes + countOf(jobs) * JOB_END_BYTES;
    if (this.#log.space.admits(bytes, this.#log.pendingBytes + recordBytes)) return true;
    return jobs.shapes.shapes.every(({ queue }) => isInternalQueue(queue)) && bytes <= this.bytesFor('own');
  }

  /** Whether so many bytes had better wait for the next sync: they would leave too little before it for errors and acts, which cannot wait. Cheap. */
  crowdsOut(bytes: number): boolean {
    const { space, pendingBytes } = this.#log;
    return space.isTightAfter(pendingBytes + bytes + bytesForLeases(this.#table) / 2);
  }

  /** What a caller is told for whose call there is too little. */
  refusal(): StoreFullError {
    return storeFullError(this.#log);
  }

  /** How many more jobs could be ended, beside those that are leased. Cheap: asked for each claim. */
  get startableJobs(): number {
    const { space, pendingBytes } = this.#log;
    if (space.isExhausted) return 0;
    // The ends of the leases before them may be pending.
    const roomBytes = space.beyond(LEFT_PART.upkeep) - pendingBytes;
    return Math.max(1, Math.floor(roomBytes / LEASE_END_BYTES)) - this.#table.leases.size;
  }

  /** The work is done, so a result without room is left out: to refuse the ack would run the job again, and others of the call. */
  fittingAcks(items: readonly EngineAck[]): readonly FittingAck[] {
    return this.#fitting<FittingAck>(
      'result',
      items,
      ({ result }) => resultBytes(result),
      ({ id, token }) => ({ id, token, resultLost: true, hadNoRoom: true }),
    );
  }

  fittingFails(items: readonly EngineFail[]): readonly EngineFail[] {
    return this.#fitting(
      'text',
      items,
      ({ error }) => textBytes(error),
      (item) => ({ ...item, error: { class: briefText(item.error.class), message: briefText(item.error.message) } }),
    );
  }

  #fitting<Item extends EngineLeaseRef>(
    use: WritePurpose,
    items: readonly Item[],
    bytesOf: (item: Item) => number,
    brief: (item: Item) => Item,
  ): readonly Item[] {
    if (items.every((item) => bytesOf(item) <= ALWAYS_KEPT_BYTES)) return items;
    let roomBytes = this.bytesFor(use);
    return items.map((item) => {
      // Nothing of it will be written, so it must not take the room of those behind it.
      if (!this.#isLive(item)) return item;
      const bytes = bytesOf(item);
      if (bytes > ALWAYS_KEPT_BYTES && bytes > roomBytes) return brief(item);
      roomBytes -= bytes;
      return item;
    });
  }

  #isLive({ id, token }: EngineLeaseRef): boolean {
    const table = this.#table;
    const slot = table.ids.find(id);
    return slot !== NONE && table.columns.state[slot] === STATE.leased && table.tokenOf(slot) === token;
  }
}

function resultBytes(result: Payload | undefined): number {
  return result === undefined ? 0 : payloadLength(result);
}

function textBytes(error: JobError): number {
  return Buffer.byteLength(error.class) + Buffer.byteLength(error.message) + Buffer.byteLength(error.stack ?? '');
}
