import type { LogRecord } from '../../log/log-record.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { attemptItems } from '../../state/records/lease-records.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { SurveyedSegment } from '../salvage/log-survey.js';
import type { Gap } from '../salvage/salvaged-log.js';
import type { RecordSink } from '../target/record-sink.js';
import { decoding } from './damaged-record.js';
import type { HistoryWriter } from './history-writer.js';
import type { AnalyzedGap, Loss, RerunCandidates } from './loss.js';

const TOKENS_PER_EPOCH = 2 ** 32;
/** The smallest possible ENQUEUE record: a 12-byte header, 46 bytes of fields and two name lengths. */
export const ENQUEUE_BYTES_MIN = 60;

/**
 * Infers what the damaged ranges contained from the ids and tokens around them, since both are assigned consecutively.
 */
export class GapAnalyzer {
  readonly #table: JobTable;
  readonly #writer: HistoryWriter;
  readonly #sink: RecordSink;
  readonly #loss: Loss;
  /** Gaps since the last ENQUEUE. */
  #openForIds: AnalyzedGap[] = [];
  /** Gaps since the last ATTEMPT. */
  #openForTokens: AnalyzedGap[] = [];
  /** The number of ids known to be lost in `#openForIds`. */
  #foundIds = 0;
  #inGap = false;
  #tokenBefore = 0;
  #attemptsBefore = 0;
  #epoch: number | undefined;
  /** The next id, if none was lost. */
  #expectedId = 1;
  #nextIdBeforeRecord = 1;

  constructor(table: JobTable, writer: HistoryWriter, sink: RecordSink, loss: Loss) {
    this.#table = table;
    this.#writer = writer;
    this.#sink = sink;
    this.#loss = loss;
  }

  segment({ header }: SurveyedSegment): void {
    this.#epoch = header?.epoch;
    if (header === undefined) return;
    // The header's id floor accounts for all earlier ids, including lost ones.
    this.#idsUpTo(header.idFloor);
    this.#openForIds = [];
  }

  gapBegins(gap: Gap): void {
    const keyedJobsWaiting = gap.recordsLost === 0 ? 0 : this.#keyedJobsWaiting();
    const judged = { ...gap, attemptsLost: 0, keyedJobsWaiting, boundary: 0 };
    this.#loss.gaps.push(judged);
    if (gap.recordsLost === 0) return;
    if (this.#openForTokens.length === 0) {
      const { lastToken, attempts } = this.#writer.read;
      this.#tokenBefore = Math.max(lastToken, (this.#epoch ?? 0) * TOKENS_PER_EPOCH);
      this.#attemptsBefore = attempts;
    }
    Object.assign(judged, { attemptsLost: undefined });
    if (this.#openForIds.length === 0) this.#foundIds = 0;
    this.#openForIds.push(judged);
    this.#openForTokens.push(judged);
    this.#inGap = true;
  }

  gapEnds(): void {
    this.#inGap = false;
    const last = this.#loss.gaps.at(-1);
    if (last !== undefined) last.boundary = this.#sink.location;
  }

  /** Call before the record is written. */
  before(record: LogRecord): void {
    this.#nextIdBeforeRecord = this.#table.nextNumber;
    if (record.kind !== RECORD.attempt || this.#inGap || this.#openForTokens.length === 0) return;
    decoding(
      () => {
        const [first] = attemptItems(record);
        if (first !== undefined) this.#tokensUpTo(first.token);
      },
      () => {},
    );
  }

  /** Call after the record is written. */
  after(record: LogRecord): void {
    const { nextNumber } = this.#table;
    // A new position in a group uses up an id.
    const mayDraw =
      record.kind === RECORD.redrive || record.kind === RECORD.position || record.kind === RECORD.correction;
    if (record.kind !== RECORD.enqueue && !(mayDraw && nextNumber > this.#nextIdBeforeRecord)) return;
    this.#idsUpTo(nextNumber - 1);
    this.#expectedId = Math.max(this.#expectedId, nextNumber);
    if (!this.#inGap) this.#openForIds = [];
  }

  /** Call after the last record. */
  finish(): void {
    if (this.#openForIds.length === 0) return;
    const jobs = this.#openForIds.map(({ recordsLost, bytes }) => recordsLost ?? bytes / ENQUEUE_BYTES_MIN);
    const isMissing = this.#openForIds.some(({ bytes, recordsLost }) => bytes === 0 && recordsLost === undefined);
    const most = Math.floor(jobs.reduce((sum, count) => sum + count, 0)) - this.#foundIds;
    const firstId = this.#expectedId;
    if (isMissing) this.#loss.unseen({ firstId, lastId: undefined });
    else if (most > 0) this.#loss.unseen({ firstId, lastId: firstId + most - 1 });
  }

  /** Finds the unfinished jobs that may have completed in a gap. Call after the last record. */
  rerunCandidates(): RerunCandidates {
    const { columns, ids, nextId } = this.#table;
    const gaps = this.#loss.gaps.filter(({ recordsLost }) => recordsLost !== 0);
    const likely: number[] = [];
    const possible: number[] = [];
    ids.walkDown(nextId, undefined, (slot) => {
      const state = columns.state[slot];
      const lastSeenAt = columns.history[slot] || columns.enqueueLocation[slot]!;
      const since = gaps.filter(({ boundary }) => boundary > lastSeenAt);
      if (since.length > 0 && state === STATE.leased) likely.push(columns.id[slot]!);
      const waits = state === STATE.ready || state === STATE.scheduled;
      if (waits && couldRunIn(since)) possible.push(columns.id[slot]!);
      return true;
    });
    return { likely: likely.toReversed(), possible: possible.toReversed() };
  }

  #keyedJobsWaiting(): number {
    const { columns, keys } = this.#table;
    let jobs = 0;
    for (let slot = 0; slot < columns.slotsEnd; slot++) {
      const state = columns.state[slot];
      if ((state === STATE.ready || state === STATE.scheduled) && keys.takes(slot) && !keys.lastsUntilDeleted(slot))
        jobs++;
    }
    return jobs;
  }

  #idsUpTo(id: number): void {
    if (this.#openForIds.length > 0 && id > this.#expectedId) {
      this.#loss.unseen({ firstId: this.#expectedId, lastId: id - 1 });
      this.#foundIds += id - this.#expectedId;
    }
    this.#expectedId = Math.max(this.#expectedId, id);
  }

  #tokensUpTo(token: number): void {
    const isSameEpoch = Math.floor(token / TOKENS_PER_EPOCH) === Math.floor(this.#tokenBefore / TOKENS_PER_EPOCH);
    const read = this.#writer.read.attempts - this.#attemptsBefore;
    const known = read + this.#writer.orphansBetween(this.#tokenBefore, token);
    const attemptsLost = isSameEpoch ? Math.max(0, token - this.#tokenBefore - 1 - known) : undefined;
    for (const gap of this.#openForTokens) gap.attemptsLost = attemptsLost;
    this.#openForTokens = [];
  }
}

/**
 * Whether a waiting job could have been leased and completed within these gaps. That takes two frames, because the
 * ATTEMPT is written before a worker sees the job.
 */
function couldRunIn(gaps: readonly AnalyzedGap[]): boolean {
  let frames = 0;
  for (const { firstSeq, lastSeq } of gaps) frames += lastSeq === undefined ? 2 : lastSeq - firstSeq + 1;
  return frames >= 2 && gaps.some(({ attemptsLost }) => attemptsLost !== 0);
}
