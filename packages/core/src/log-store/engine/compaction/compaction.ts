import { type Clock, type CompactionReport, LogCorruptError } from '@holdfast/contract';
import type { SealedSegment } from '../../log/recovery/recovery.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { MoveContents } from '../../state/records/move-record.js';
import type { Call, Commits } from '../commit/commits.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { PostponedJobs } from '../disk-space/postponed-jobs.js';
import type { Cancellable, CompactionResult, Done } from '../engine-calls.js';
import type { UsageWriter } from '../limits/usage-writer.js';
import type { Receipts } from '../sessions/receipts.js';
import { CompactionForecast, SMALL_SEGMENTS } from './compaction-forecast.js';
import { CompactionPace, type StepBudget } from './compaction-pace.js';
import { CompactionRequests } from './compaction-requests.js';
import { CompactionSpace } from './compaction-space.js';
import { DrainDetector, WATCH_MS } from './drain-detector.js';
import { JobMover, movedBytes } from './job-mover.js';
import { rewriteMetadata } from './metadata-records.js';

export interface CompactionParts {
  readonly table: JobTable;
  readonly log: SegmentedLog;
  readonly commits: Commits;
  readonly diskBudget: DiskBudget;
  readonly receipts: Receipts;
  readonly usageWriter: UsageWriter;
  readonly postponed: Pick<PostponedJobs, 'isStalled'>;
  readonly clock: Clock;
  /** Maximum number of jobs moved per step; 0 disables compaction. */
  readonly stepJobs: number;
}

export const STEP_JOBS = 4096;
/** How long an emptied segment waits for regular writes to cause a rotation before compaction forces one. */
const ROTATE_AFTER_MS = 250;
/** With this many segments of debt, the rotation is forced immediately. */
const HURRY_SEGMENTS = 0.5;
/** Retry delay when a segment still has hidden jobs. They become visible once its last commit is durable. */
const HIDDEN_MS = 20;
/** Well above the size of an empty segment. Every rotation leaves one, which must not trigger another rotation. */
const FREED_BYTES_MIN = 4096;
/** Retry delay when the disk has no space for the copies. */
const SPACE_RETRY_MS = 5000;
/** Retry delay after a read error. A checksum mismatch is not retried. */
const READ_RETRY_MS = 60_000;
const WORD = 2 ** 32;

type Task = 'remove' | 'rotate' | 'rotateOnRequest' | 'release' | 'empty' | 'move';

/** Why the oldest segment cannot be emptied. Applies until `untilMs`, or until the segment's `liveBytes` change. */
interface Stop {
  readonly untilMs: number;
  readonly segmentNumber: number;
  readonly liveBytes: number;
  readonly file: string;
  readonly problem: string;
}

/**
 * Keeps the size of the log proportional to its live jobs, in small steps (see log-store/README.md). A job's
 * home is the record that holds its payload. The engine's timer runs the steps. `nextMs` is called after every turn, so
 * it must stay cheap.
 */
export class Compaction {
  readonly #parts: CompactionParts;
  readonly #mover: JobMover;
  readonly #pace: CompactionPace;
  readonly #forecast: CompactionForecast;
  readonly #space: CompactionSpace;
  readonly #drain: DrainDetector;
  readonly #requests: CompactionRequests;
  #notBeforeMs = 0;
  /** The segment being emptied; `#cursor` is the next table slot to scan. */
  #moving = 0;
  #cursor = 0;
  /** The value of `log.appendedBytes` at which the free space from the last check is used up. */
  #spaceEndBytes = 0;
  /** The oldest segments that have been emptied. Each can be released once commit `seq` is durable. */
  readonly #emptied: { readonly segmentNumber: number; readonly seq: number }[] = [];
  /** When emptied segments began to wait for a rotation. */
  #waitingSinceMs = Number.POSITIVE_INFINITY;
  /** Set while the metadata records of the oldest segment are being rewritten. */
  #metadata: Generator<void, void> | undefined;
  #stop: Stop | undefined;
  /** Set while `count` retired files cannot be deleted. Deletion is retried when another file is retired. */
  #stuck: { readonly count: number; readonly file: string; readonly problem: string } | undefined;
  #movedJobs = 0;
  #movedBytes = 0;
  #freedBytes = 0;
  #lastAtMs: number | undefined;

  constructor(parts: CompactionParts) {
    this.#parts = parts;
    this.#mover = new JobMover(parts.table, parts.log, parts.commits);
    this.#pace = new CompactionPace(parts.clock, parts.stepJobs);
    this.#forecast = new CompactionForecast(parts, () => this.#emptied.length);
    this.#space = new CompactionSpace(parts);
    this.#drain = new DrainDetector(parts.table.homes, parts.log);
    this.#requests = new CompactionRequests(parts);
  }

  /** Compacts all present segments, however little that frees, and completes when their files are gone. */
  request(done: Done<CompactionResult>): Cancellable {
    const { log, stepJobs } = this.#parts;
    // The caller may just have fixed the problem.
    this.#stop = undefined;
    this.#stuck = undefined;
    const pending = this.#requests.add(done);
    if (stepJobs === 0) this.#requests.rejectAll({ file: log.directory, problem: 'compaction is disabled' });
    return pending;
  }

  /** Removes and returns the calls of `request`, which the caller must complete. */
  takeAll(): Call[] {
    return this.#requests.takeAll();
  }

  /** Monotonic time of the next step; Infinity if there is nothing to do. */
  nextMs(): number {
    if (this.#task() !== undefined) return this.#notBeforeMs;
    const awaitedMs = Math.min(this.#activeStop()?.untilMs ?? Number.POSITIVE_INFINITY, this.#rotateAtMs());
    // A step before `#notBeforeMs` does nothing, so an earlier time would make the timer spin.
    return Math.max(awaitedMs, this.#notBeforeMs);
  }

  /** Runs one step if it is due. Write errors propagate. */
  step(): void {
    const { clock, log } = this.#parts;
    const startMs = clock.monotonicMs();
    const lateMs = startMs - this.#notBeforeMs;
    if (lateMs < 0) return;
    this.#notBeforeMs = 0;
    if (this.#stop !== undefined && startMs >= this.#stop.untilMs) this.#stop = undefined;
    this.#forecast.beginStep();
    const budget = this.#pace.begin(startMs, log.appendedBytes, this.#forecast.urgency(), lateMs);
    for (let task = this.#task(); task !== undefined && this.#do(task, budget);) {
      task = budget.isOver ? undefined : this.#task();
    }
    this.#forecast.endStep();
    if (this.#requests.lastSegment > 0) this.#completeRequests();
    const hasMore = this.#task() !== undefined;
    if (!hasMore) this.#mover.clearCache();
    this.#notBeforeMs = Math.max(this.#notBeforeMs, this.#pace.end(log.appendedBytes, budget, hasMore));
  }

  #completeRequests(): void {
    const { sealed } = this.#parts.log;
    this.#requests.resolveFinished();
    // The segments that are already empty may free the space that is missing.
    const isFreeing = this.#emptied.length + sealed.waiting.count + sealed.retired > 0;
    const obstacle = this.#stuck ?? (isFreeing ? undefined : this.#activeStop());
    if (obstacle !== undefined) this.#requests.rejectAll(obstacle);
  }

  /** Returns whether the step may continue with another task. It does so more often if the log is too large. */
  #do(task: Task, budget: StepBudget): boolean {
    switch (task) {
      case 'remove':
        this.#remove();
        return this.#forecast.debtSegments > 0;
      case 'rotate':
        this.#rotate();
        return true;
      case 'rotateOnRequest':
        if (this.#requests.checkSpace()) this.#rotate();
        return true;
      case 'release':
        this.#release();
        return true;
      case 'empty':
        if (this.#space.awaitsSync(this.#parts.table.kept.facts.of(this.#oldestFull()!.segmentNumber))) return false;
        this.#empty(budget);
        return true;
      case 'move':
        this.#move(budget);
        return this.#forecast.debtSegments > 0 && this.#task() !== 'move';
    }
  }

  report(): CompactionReport {
    const stop = this.#activeStop() ?? this.#stuck;
    return {
      running: this.#task() !== undefined || this.#emptied.length > 0,
      movedJobs: this.#movedJobs,
      movedBytes: this.#movedBytes,
      freedBytes: this.#freedBytes,
      ...(this.#lastAtMs === undefined ? {} : { lastAtMs: this.#lastAtMs }),
      ...(stop === undefined ? {} : { stoppedBy: { file: stop.file, problem: stop.problem } }),
    };
  }

  #task(): Task | undefined {
    const { log, table, stepJobs } = this.#parts;
    const { sealed } = log;
    if (stepJobs === 0) return undefined;
    if (sealed.retired > (this.#stuck?.count ?? 0) && !sealed.isHeld) return 'remove';
    if (sealed.waiting.count > 0 && !log.rotationWanted && this.#mustRotate()) return 'rotate';
    if (!log.rotationWanted && this.#forecast.isWorthSealing) return 'rotate';
    if (!log.rotationWanted && this.#requestNeedsRotation()) return 'rotateOnRequest';
    const first = this.#emptied[0];
    if (first !== undefined && log.durableSeq >= first.seq) return 'release';
    const oldest = this.#oldestFull();
    if (oldest === undefined || this.#activeStop() !== undefined) return undefined;
    const isFree = table.homes.of(oldest.segmentNumber) === 0;
    const isDue = this.#isBegun(oldest) || oldest.segmentNumber <= this.#requests.lastSegment;
    if (!(isFree && this.#isMostlyGarbage(oldest)) && !isDue && !this.#forecast.isWorthIt()) return undefined;
    return isFree ? 'empty' : 'move';
  }

  /** Whether less than half of the segment is live metadata, so that emptying it always frees more than it writes. */
  #isMostlyGarbage({ segmentNumber, bytes }: SealedSegment): boolean {
    return this.#parts.table.kept.facts.of(segmentNumber) < bytes / 2;
  }

  #isBegun({ segmentNumber }: SealedSegment): boolean {
    return this.#moving === segmentNumber || this.#metadata !== undefined;
  }

  /** The oldest segment that has not been emptied. */
  #oldestFull(): SealedSegment | undefined {
    return this.#parts.log.sealed.needed(this.#emptied.length);
  }

  #activeStop(): Stop | undefined {
    const stop = this.#stop;
    if (stop === undefined || this.#oldestFull()?.segmentNumber !== stop.segmentNumber) return undefined;
    return this.#parts.table.kept.of(stop.segmentNumber) === stop.liveBytes ? stop : undefined;
  }

  /** One rotation seals a request's last segment. Another retires the emptied ones, once no more can be emptied. */
  #requestNeedsRotation(): boolean {
    const { lastSegment } = this.#requests;
    if (lastSegment === 0) return false;
    const { activeSegment, sealed } = this.#parts.log;
    if (lastSegment === activeSegment) return true;
    const isEmptied = (sealed.oldestNeeded?.segmentNumber ?? activeSegment) > lastSegment;
    return sealed.waiting.count > 0 && (isEmptied || this.#activeStop() !== undefined);
  }

  #mustRotate(): boolean {
    const { log, clock } = this.#parts;
    const { segmentBytes } = log.space;
    const { count, bytes } = log.sealed.waiting;
    if (count >= SMALL_SEGMENTS || bytes >= 1.5 * segmentBytes) return true;
    if (log.space.isShort && bytes >= Math.max(segmentBytes / 8, FREED_BYTES_MIN)) return true;
    return clock.monotonicMs() >= this.#rotateAtMs();
  }

  /** When to force a rotation just to retire the emptied segments. Infinity unless the log is too large. */
  #rotateAtMs(): number {
    const { log } = this.#parts;
    const { segmentBytes } = log.space;
    const { bytes } = log.sealed.waiting;
    const debt = this.#forecast.debtSegments;
    if (bytes < segmentBytes / 2 || debt <= 0 || log.rotationWanted) return Number.POSITIVE_INFINITY;
    return debt > HURRY_SEGMENTS ? this.#waitingSinceMs : this.#waitingSinceMs + ROTATE_AFTER_MS;
  }

  #rotate(): void {
    this.#parts.log.rotateSoon();
    this.#parts.commits.syncSoon();
  }

  #remove(): void {
    const { log } = this.#parts;
    const before = log.sealed.bytes;
    try {
      log.removeRetired();
    } catch (error) {
      // Another process has the file open. Any other disk problem will surface on the next write.
      if (log.failed) throw error;
      const problem = `it cannot be deleted (${String(error)})`;
      this.#stuck = { count: log.sealed.retired, file: log.sealed.oldestRetired?.file ?? 'a segment', problem };
      return;
    }
    this.#stuck = undefined;
    // The deleted file has freed space, so a waiting `compact` call must not fail because of an earlier shortage.
    if (this.#requests.lastSegment > 0) this.#stop = undefined;
    this.#freedBytes += before - log.sealed.bytes;
    this.#lastAtMs = this.#parts.clock.now();
  }

  /**
   * Rewrites the metadata of the oldest segment, which has no jobs left. The segment can be released once that is
   * durable.
   */
  #empty(budget: StepBudget): void {
    const { log, commits } = this.#parts;
    const { segmentNumber } = this.#oldestFull()!;
    if ((this.#metadata === undefined || log.space.isFull) && !this.#hasSpace(segmentNumber)) return;
    const before = log.appendedBytes;
    const isAll = this.#writeMetadata(segmentNumber);
    budget.wroteMetadata(log.appendedBytes - before);
    this.#space.copied();
    if (!isAll) return;
    commits.write();
    this.#emptied.push({ segmentNumber, seq: log.writtenSeq });
    commits.syncSoon();
  }

  #release(): void {
    const { clock, log } = this.#parts;
    if (log.sealed.waiting.count === 0) this.#waitingSinceMs = clock.monotonicMs();
    this.#emptied.shift();
    log.sealed.letGo();
  }

  /**
   * Rewrites one chunk of metadata. Returns false if more remains, or if a record is unreadable (the segment is then
   * kept).
   */
  #writeMetadata(segmentNumber: number): boolean {
    this.#metadata ??= rewriteMetadata(this.#parts, segmentNumber);
    try {
      if (this.#metadata.next().done !== true) return false;
      this.#metadata = undefined;
      return true;
    } catch (error) {
      if (this.#parts.log.failed) throw error;
      this.#metadata = undefined;
      this.#stopUnread(segmentNumber, error);
      return false;
    }
  }

  #move(budget: StepBudget): void {
    const { log, table, clock } = this.#parts;
    const { columns } = table;
    const { segmentNumber } = this.#oldestFull()!;
    if (!log.space.isFull && this.#drain.isDraining(segmentNumber, clock.monotonicMs())) {
      this.#notBeforeMs = clock.monotonicMs() + WATCH_MS;
      return;
    }
    if (this.#moving !== segmentNumber && !this.#begin(segmentNumber)) return;
    // Another process may have filled the disk since the last check, and the reserve is for finishing jobs.
    if (log.space.isFull && !this.#hasSpace(segmentNumber)) return;
    if (!this.#historiesFit(segmentNumber)) return;
    while (this.#cursor < columns.slotsEnd && !budget.isOver) {
      const slot = this.#nextHome(segmentNumber, budget);
      if (slot === undefined) continue;
      const contents = this.#read(slot, segmentNumber);
      if (contents === undefined || !this.#fits(contents, segmentNumber)) return;
      if (this.#space.awaitsSync(movedBytes(contents))) {
        this.#cursor = slot;
        return;
      }
      const homeBytes = columns.enqueueBytes.at(slot);
      const bytes = this.#mover.write(slot, contents);
      this.#space.copied();
      this.#drain.moved(homeBytes, bytes);
      budget.moved(homeBytes, bytes);
      this.#movedJobs++;
      this.#movedBytes += bytes;
      this.#lastAtMs = clock.now();
    }
    if (this.#cursor < columns.slotsEnd) return;
    this.#cursor = 0;
    if (table.homes.of(segmentNumber) > 0) this.#notBeforeMs = clock.monotonicMs() + HIDDEN_MS;
  }

  /** Scans the table from the cursor, within the budget, for the next job whose home is in the segment. */
  #nextHome(segmentNumber: number, budget: StepBudget): number | undefined {
    const { columns } = this.#parts.table;
    const from = this.#cursor;
    const end = Math.min(columns.slotsEnd, from + budget.slots);
    let slot = from;
    while (slot < end && !this.#isHome(slot, segmentNumber)) slot++;
    budget.scanned(slot - from);
    this.#cursor = slot < end ? slot + 1 : slot;
    return slot < end ? slot : undefined;
  }

  #isHome(slot: number, segmentNumber: number): boolean {
    const { columns } = this.#parts.table;
    if (columns.state[slot]! >= STATE.hidden) return false;
    return Math.floor(columns.enqueueLocation[slot]! / WORD) === segmentNumber;
  }

  /** Starts emptying a segment. Returns false if the disk has no space for its copies. */
  #begin(segmentNumber: number): boolean {
    if (!this.#hasSpace(segmentNumber)) return false;
    this.#moving = segmentNumber;
    this.#cursor = 0;
    return true;
  }

  /**
   * After many failures or large results, most apparent garbage is job history in later segments, and all of it is
   * copied before any is freed. Without space for that plus one segment, moving jobs would only fill the disk.
   */
  #historiesFit(segmentNumber: number): boolean {
    const { log, table } = this.#parts;
    const { segmentBytes } = log.space;
    const { historyBytes } = table.kept;
    if (historyBytes < segmentBytes) return true;
    const wanted = historyBytes + segmentBytes;
    if (log.appendedBytes + wanted <= this.#spaceEndBytes) return true;
    return this.#forecast.isWorthIt(historyBytes) || this.#hasSpace(segmentNumber, wanted);
  }

  /** A job moves with its history, which is not counted as live, so it may need far more space than estimated. */
  #fits(contents: MoveContents, segmentNumber: number): boolean {
    const { log, commits } = this.#parts;
    const bytes = movedBytes(contents);
    if (log.appendedBytes + bytes <= this.#spaceEndBytes) return true;
    // Write first, because the free space reported by the disk does not reflect pending records.
    commits.write();
    return this.#hasSpace(segmentNumber, bytes);
  }

  /**
   * Returns whether the disk has space for `bytes` (default: the segment's live records). If not, pauses compaction.
   */
  #hasSpace(segmentNumber: number, bytes?: number): boolean {
    const { log, clock, table } = this.#parts;
    const wanted = bytes ?? table.kept.copyBytes(segmentNumber, table.columns.live);
    const freeBytes = wanted === 0 ? 0 : this.#space.bytesFor(segmentNumber);
    this.#spaceEndBytes = log.appendedBytes + freeBytes;
    if (freeBytes >= wanted) return true;
    const space = `${Math.max(0, freeBytes)} bytes`;
    const problem = `its live records must be rewritten first, but the disk has space for only ${space}`;
    this.#stopAt(segmentNumber, problem, clock.monotonicMs() + SPACE_RETRY_MS);
    return false;
  }

  /** Returns `undefined` if a record of the job is unreadable. The segment is then kept. */
  #read(slot: number, segmentNumber: number): MoveContents | undefined {
    try {
      return this.#mover.read(slot);
    } catch (error) {
      this.#stopUnread(segmentNumber, error);
      return undefined;
    }
  }

  #stopUnread(segmentNumber: number, error: unknown): void {
    const problem = error instanceof Error ? error.message : String(error);
    const againMs = this.#parts.clock.monotonicMs() + READ_RETRY_MS;
    this.#stopAt(segmentNumber, problem, error instanceof LogCorruptError ? Number.POSITIVE_INFINITY : againMs);
  }

  #stopAt(segmentNumber: number, problem: string, untilMs: number): void {
    this.#moving = 0;
    const { file } = this.#oldestFull()!;
    this.#stop = { segmentNumber, liveBytes: this.#parts.table.kept.of(segmentNumber), file, problem, untilMs };
  }
}
