import { formatId, parseId, storeTag } from '../../identity.js';
import { FRAME_TYPE } from '../../log/format/frame-codec.js';
import { RecordCursor } from '../../log/format/record-codec.js';
import type { LogRecord } from '../../log/log-record.js';
import type { ReadWindow } from '../../log/reading/read-window.js';
import { InvalidJobIdError, UnknownSegmentError } from '../errors.js';
import { type LogSurvey, type SurveyedSegment, surveyLog } from '../salvage/log-survey.js';
import { type MissingSegments, walkLog } from '../salvage/log-walk.js';
import { type Damage, recordRange, type TornEnd, type ValidFrame } from '../salvage/segment-walk.js';
import { findLiveOwner, type LiveOwner, openSource } from '../source-log.js';
import type { ReadOptions } from '../tool-options.js';
import { describeFrame, describeSegment } from './describe-header.js';
import { describeRecord, type RecordView } from './describe-record.js';

interface DumpOptions extends ReadOptions {
  /** Selects one segment. */
  readonly segment: number | undefined;
  /** Skips the frames before this one. */
  readonly fromSeq: number;
  /** Selects the records of one job, by its id or its number in the log. */
  readonly job?: string | undefined;
  /** Whether to include application data. */
  readonly payload: boolean;
}

interface InvalidBytes {
  readonly file: string;
  readonly offset: number;
  readonly bytes: number;
  readonly problem: string;
}

export type DumpNotice =
  | ({ readonly type: 'damage' } & InvalidBytes)
  | ({ readonly type: 'torn'; readonly owner: LiveOwner | undefined } & InvalidBytes)
  | { readonly type: 'damagedHeader'; readonly file: string; readonly problem: string }
  | { readonly type: 'jobNotFound'; readonly job: string }
  | MissingSegments;

/** A line describes a segment, frame, record or damaged range, and can be serialized as JSON. */
type DumpEvent = { readonly type: 'line'; readonly line: object } | DumpNotice;

/**
 * Decodes a log, tolerating any damage. Reads on demand, so memory use is bounded by the largest frame.
 * @throws UnknownSegmentError, InvalidJobIdError
 */
export function* dumpLog(options: DumpOptions): Generator<DumpEvent> {
  const snapshot = openSource(options.directory);
  try {
    yield* new Dump(options, chooseSegments(surveyLog(snapshot), options)).events();
  } finally {
    snapshot.close();
  }
}

function chooseSegments(survey: LogSurvey, { segment, fromSeq, directory }: DumpOptions): LogSurvey {
  if (segment !== undefined) {
    const segments = survey.segments.filter(({ number }) => number === segment);
    if (segments.length > 0) return { ...survey, segments };
    const known = survey.segments.map(({ number }) => number);
    throw new UnknownSegmentError(directory, segment, known);
  }
  // Skip the segments that end before the requested frame.
  const first = survey.segments.findIndex(({ end }) => end === undefined || end.lastSeq >= fromSeq);
  return { ...survey, segments: survey.segments.slice(Math.max(0, first)) };
}

class Dump {
  readonly #options: DumpOptions;
  readonly #survey: LogSurvey;
  readonly #view: RecordView;
  /** The number of the selected job. */
  readonly #job: number | undefined;
  readonly #cursor = new RecordCursor();
  #recordsShown = 0;
  #segmentsBegun = 0;

  constructor(options: DumpOptions, survey: LogSurvey) {
    this.#options = options;
    this.#survey = survey;
    const tag = storeTag(survey.newest?.storeId ?? new Uint8Array(16));
    this.#view = { tag, payload: options.payload };
    this.#job = options.job === undefined ? undefined : jobNumber(tag, options.job);
  }

  *events(): Generator<DumpEvent> {
    const { events, window } = walkLog(this.#survey);
    for (const [segment, event] of events) {
      if (event.type === 'missing') yield* this.#missing(event);
      else if (segment !== undefined) {
        if (event.type === 'segment') yield* this.#segment(segment);
        else if (event.type === 'frame') yield* this.#frame(segment, event, window);
        else yield* this.#broken(segment, event);
      }
    }
    if (this.#job !== undefined && this.#recordsShown === 0) {
      yield { type: 'jobNotFound', job: formatId(this.#view.tag, this.#job) };
    }
  }

  *#segment(segment: SurveyedSegment): Generator<DumpEvent> {
    const { name: file, headerProblem: problem } = segment;
    this.#segmentsBegun++;
    if (problem !== undefined) yield { type: 'damagedHeader', file, problem };
    if (this.#job === undefined) yield { type: 'line', line: describeSegment(segment) };
  }

  *#frame(segment: SurveyedSegment, { frame }: ValidFrame, window: ReadWindow): Generator<DumpEvent> {
    const { header, headerCrc } = frame;
    this.#options.progress.report(`Reading ${segment.name}`, header.offset, segment.bytes);
    if (header.seq < this.#options.fromSeq) return;
    if (this.#job === undefined) yield { type: 'line', line: describeFrame(segment.number, header, headerCrc) };
    if (header.type !== FRAME_TYPE.records) return;
    const cursor = this.#cursor;
    cursor.buffer = window.buffer;
    cursor.view = window.view;
    cursor.enter(recordRange(segment, frame));
    while (cursor.next()) {
      const line = this.#recordLine(segment, header.seq, cursor);
      if (line === undefined) continue;
      this.#recordsShown++;
      yield { type: 'line', line };
    }
  }

  #recordLine(segment: SurveyedSegment, seq: number, record: LogRecord): object | undefined {
    const { head, body } = describeRecord(this.#view, segment.number, seq, record);
    const job = this.#job;
    if (job === undefined || body.id === job) return Object.assign(head, body);
    const items = body.items?.filter(({ id }) => id === job) ?? [];
    return items.length === 0 ? undefined : Object.assign(head, body, { items });
  }

  *#broken({ name: file, number: segment }: SurveyedSegment, event: Damage | TornEnd): Generator<DumpEvent> {
    if (event.type === 'torn') {
      yield { ...event, file, owner: findLiveOwner(this.#options.directory) };
      return;
    }
    const { type, offset, end, problem, firstSeq, lastSeq } = event;
    const range = { offset, bytes: end - offset, problem };
    yield { type, file, ...range };
    if (this.#job === undefined) yield { type: 'line', line: { type, segment, ...range, firstSeq, lastSeq } };
  }

  /** Segments that the options exclude are not missing. */
  *#missing(event: MissingSegments): Generator<DumpEvent> {
    if (this.#segmentsBegun === 0 && this.#options.fromSeq > 0) return;
    if (this.#options.segment === undefined) yield event;
  }
}

function jobNumber(tag: string, text: string): number {
  const id = /^\d+$/.test(text) ? Number(text) : parseId(tag, text);
  if (id !== undefined && Number.isSafeInteger(id)) return id;
  throw new InvalidJobIdError(text, tag);
}
