import type { Clock, JobError, JobFilter, LastAttempt, PageRequest, Payload, PayloadField } from '@holdfast/contract';
import {
  filtersByDuration,
  type IdMatch,
  idRanges,
  matchesDuration,
  matchesRelations,
  OTHER_ERRORS,
  payloadHas,
  relationIn,
  TextSearch,
} from '@holdfast/contract/internal';
import { parseId } from '../../identity.js';
import type { RecordSource } from '../../log/log-record.js';
import { type AsOf, unchangedSince } from '../../state/jobs/as-of.js';
import { NONE } from '../../state/jobs/job-columns.js';
import type { ScanFilter } from '../../state/jobs/job-scan.js';
import { STATE, stateNumber } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { RecordCache } from '../history/record-cache.js';
import type { JobReader } from './job-reader.js';

export interface JobMatcherParts {
  readonly table: JobTable;
  readonly log: RecordSource;
  readonly reads: JobReader;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  readonly storeTag: string;
}

/** A slice stops reading records at the first of these limits. The time limit protects claims on a slow disk. */
const SLICE_MS = 2;
const SLICE_READS = 2000;
const SLICE_READ_BYTES = 512 * 1024;

type Test = (slot: number) => boolean;

interface MatchOptions {
  /** For plans: match only jobs that have not changed since this point. */
  readonly asOf?: AsOf;
  /** The payload of each match will be read, which counts against the slice. */
  readonly withPayload?: boolean | undefined;
  readonly examples?: PageRequest['examples'];
  readonly unattempted?: boolean | undefined;
}

/** Turns a filter into tests on the job table and, where necessary, on records. Meters what a slice reads. */
export class JobMatcher {
  readonly #parts: JobMatcherParts;
  #reads = 0;
  #readBytes = 0;
  #untilMs = 0;
  #isReadEnough = false;

  constructor(parts: JobMatcherParts) {
    this.#parts = parts;
  }

  scanFilter(filter: JobFilter, { asOf, withPayload, examples, unattempted }: MatchOptions): ScanFilter {
    const { table, storeTag } = this.#parts;
    const { id, queue, name, errorFingerprint } = filter;
    const state = filter.state ?? (errorFingerprint === undefined ? undefined : 'dead');
    const tests = [...this.#columnTests(filter), ...this.#errorTests(filter)];
    if (asOf !== undefined) tests.push(unchangedSince(table, asOf));
    if (examples !== undefined) tests.push(this.#exampleTest(examples));
    if (unattempted && state === 'scheduled') tests.push((slot) => table.columns.attemptsOf(slot) === 0);
    const readingTests = this.#readingTests(filter);
    if (withPayload) readingTests.push((slot) => this.#countListed(slot));
    return {
      state: state === undefined ? undefined : stateNumber(state),
      queue,
      name,
      ids: id === undefined ? undefined : idRanges(storeTag, id, asOf === undefined ? this.#idMatch(id) : 'whole'),
      test: all(tests),
      readingTest: all(readingTests),
    };
  }

  /** Starts a slice. Returns a function that reports whether the slice has used up its read budget. */
  readingSlice(): () => boolean {
    this.#reads = 0;
    this.#readBytes = 0;
    this.#untilMs = this.#parts.clock.monotonicMs() + SLICE_MS;
    this.#isReadEnough = false;
    return () => this.#isReadEnough;
  }

  /**
   * Returns a function that reads a job's last attempt, which counts against the slice. The index has no start times,
   * but jobs that are read together often share the records that have them.
   */
  attemptReader(): (slot: number) => LastAttempt {
    const { log, reads } = this.#parts;
    const records = new RecordCache({
      readRecord: (location) => {
        const record = log.readRecord(location);
        this.#readBytes += record.recordBytes;
        return record;
      },
    });
    return (slot) => {
      const attempt = reads.lastAttempt(slot, records);
      this.#countRead(0);
      return attempt;
    };
  }

  /**
   * Counts matches from the dead-job counters. Returns `undefined` unless the filter has an error fingerprint and
   * otherwise only state, queue and name.
   */
  countByError({ state, queue, name, errorFingerprint, ...more }: JobFilter): number | undefined {
    if (errorFingerprint === undefined || Object.values(more).some((value) => value !== undefined)) return undefined;
    if (state !== undefined && state !== 'dead') return 0;
    let count = 0;
    for (const cell of this.#parts.table.deaths.group(errorFingerprint)?.cells.values() ?? []) {
      const matches =
        (queue === undefined ? !this.#isInternal(cell.queue) : cell.queue === queue) &&
        (name === undefined || cell.name === name);
      if (matches) count += cell.count;
    }
    return count;
  }

  #idMatch(id: string): IdMatch {
    const { table, storeTag } = this.#parts;
    return table.ids.find(parseId(storeTag, id) ?? 0) === NONE ? 'prefix' : 'whole';
  }

  #isInternal(queue: string): boolean {
    return this.#parts.table.shapes.queue(queue)?.isInternal ?? false;
  }

  #columnTests(filter: JobFilter): Test[] {
    const { columns, groups } = this.#parts.table;
    const { group, attemptsMin, enqueuedFromMs, enqueuedBeforeMs, updatedFromMs, updatedBeforeMs } = filter;
    const tests: Test[] = [];
    if (group !== undefined) tests.push(groups.hasKey(group));
    if (attemptsMin !== undefined) tests.push((slot) => columns.attemptsOf(slot) >= attemptsMin);
    if (enqueuedFromMs !== undefined) tests.push((slot) => columns.enqueuedAtMs[slot]! >= enqueuedFromMs);
    if (enqueuedBeforeMs !== undefined) tests.push((slot) => columns.enqueuedAtMs[slot]! < enqueuedBeforeMs);
    if (updatedFromMs !== undefined) tests.push((slot) => columns.updatedAtMsOf(slot) >= updatedFromMs);
    if (updatedBeforeMs !== undefined) tests.push((slot) => columns.updatedAtMsOf(slot) < updatedBeforeMs);
    return tests;
  }

  #exampleTest({ dueByMs = Infinity, exceptGroups }: NonNullable<PageRequest['examples']>): Test {
    const { columns, groups } = this.#parts.table;
    const excepted = new Set<string | undefined>(exceptGroups);
    return (slot) => columns.runAtMs[slot]! <= dueByMs && (excepted.size === 0 || !excepted.has(groups.keyOfJob(slot)));
  }

  #errorTests({ errorClass, errorText, errorFingerprint }: JobFilter): Test[] {
    const { table } = this.#parts;
    const tests: Test[] = [];
    if (errorFingerprint !== undefined) {
      tests.push((slot) => this.#kindOf(slot)?.fingerprint === errorFingerprint);
    } else if (errorClass !== undefined || errorText !== undefined) {
      tests.push((slot) => {
        const state = table.columns.state[slot]!;
        return state === STATE.dead || (state === STATE.scheduled && table.columns.attemptsOf(slot) > 0);
      });
    }
    return tests;
  }

  /** Returns the error kind of a dead job; `undefined` for other jobs. */
  #kindOf(slot: number) {
    const { columns, deaths } = this.#parts.table;
    if (columns.state[slot] !== STATE.dead) return undefined;
    const ring = this.#parts.table.ringOf(slot)!;
    return deaths.cell(ring.tokenAt(columns.position[slot]!))?.group.kind;
  }

  #readingTests(filter: JobFilter): Test[] {
    const { errorClass, errorText, payload, text } = filter;
    const tests: Test[] = [];
    if (filtersByDuration(filter)) {
      const lastAttemptOf = this.attemptReader();
      tests.push((slot) => matchesDuration(lastAttemptOf(slot).durationMs, filter));
    }
    if (relationIn(filter) !== undefined) tests.push((slot) => this.#hasRelations(slot, filter));
    if (errorClass !== undefined) tests.push((slot) => this.#errorClassOf(slot) === errorClass);
    if (errorText !== undefined) {
      const search = new TextSearch(errorText);
      tests.push((slot) => search.inError(this.#lastError(slot)));
    }
    if (payload !== undefined) tests.push((slot) => this.#hasField(slot, payload));
    if (text !== undefined) {
      const search = new TextSearch(text);
      tests.push((slot) => this.#hasText(slot, search));
    }
    return tests;
  }

  /** The error class of most dead jobs is known without reading a record. */
  #errorClassOf(slot: number): string | undefined {
    const kind = this.#kindOf(slot);
    return kind === undefined || kind === OTHER_ERRORS ? this.#lastError(slot)?.class : kind.errorClass;
  }

  #hasRelations(slot: number, filter: JobFilter): boolean {
    const { reads, table } = this.#parts;
    const extras = (filter.flow ?? filter.schedule) === undefined ? undefined : reads.extras(slot);
    const lastWorker = filter.worker === undefined ? undefined : reads.lastWorker(slot);
    const dedupeKey = filter.key === undefined ? undefined : reads.dedupeKey(slot);
    this.#countRead((extras ?? filter.key) === undefined ? 0 : table.columns.payloadBytes.at(slot));
    return matchesRelations({ ...extras, lastWorker, dedupeKey }, filter);
  }

  #hasField(slot: number, field: PayloadField): boolean {
    const payload = this.#payload(slot);
    return payload !== undefined && payloadHas(payload, field);
  }

  /** `TextSearch.inJob`, reading each part only if the parts before it did not match. */
  #hasText(slot: number, search: TextSearch): boolean {
    return (
      search.inText(this.#parts.table.shapeOf(slot).name) ||
      search.inPayload(this.#payload(slot) ?? '') ||
      search.inError(this.#lastError(slot))
    );
  }

  #payload(slot: number): Payload | undefined {
    const payload = this.#parts.reads.payload(slot);
    this.#countRead(this.#parts.table.columns.payloadBytes.at(slot));
    return payload;
  }

  #lastError(slot: number): JobError | undefined {
    const error = this.#parts.reads.lastError(slot);
    if (error !== undefined) this.#countRead(error.message.length);
    return error;
  }

  #countListed(slot: number): true {
    this.#countRead(this.#parts.table.columns.payloadBytes.at(slot));
    return true;
  }

  #countRead(bytes: number): void {
    this.#reads++;
    this.#readBytes += bytes;
    this.#isReadEnough =
      this.#reads >= SLICE_READS ||
      this.#readBytes >= SLICE_READ_BYTES ||
      this.#parts.clock.monotonicMs() >= this.#untilMs;
  }
}

function all(tests: readonly Test[]): Test | undefined {
  return tests.length <= 1 ? tests[0] : (slot) => tests.every((test) => test(slot));
}
