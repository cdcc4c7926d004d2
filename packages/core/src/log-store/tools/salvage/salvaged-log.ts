import { FRAME_TYPE } from '../../log/format/frame-codec.js';
import { RecordCursor, walkRecords } from '../../log/format/record-codec.js';
import { makeLocation, segmentName } from '../../log/format/segment-name.js';
import type { LogRecord } from '../../log/log-record.js';
import type { ReadWindow } from '../../log/reading/read-window.js';
import type { Progress } from '../tool-options.js';
import { findIntactRecords } from './intact-records.js';
import type { LogSurvey, SurveyedSegment } from './log-survey.js';
import { type MissingSegments, type SegmentBegins, walkLog } from './log-walk.js';
import { type Damage, recordRange, type SegmentEvent, type TornEnd, type ValidFrame } from './segment-walk.js';

/** A damaged or missing range of the log. */
export interface Gap {
  /** The segment file. For several missing files, the first. */
  readonly file: string;
  readonly offset: number;
  readonly bytes: number;
  readonly problem: string;
  readonly firstSeq: number;
  readonly lastSeq: number | undefined;
  readonly recordsSaved: number;
  /** `undefined` if unknown. */
  readonly recordsLost: number | undefined;
}

/** Receives the surviving contents of a log in order. A record is valid only during the call. */
export interface SalvageVisitor {
  segment?(segment: SurveyedSegment): void;
  record(record: LogRecord): void;
  /** Called at the start of each valid frame. */
  frame?(seq: number): void;
  /** Called after the last record of a frame. */
  frameEnd?(): void;
  /** Called before any records that were salvaged from the gap. */
  gapBegins?(gap: Gap): void;
  gapEnds?(gap: Gap): void;
  torn?(segment: SurveyedSegment, end: TornEnd): void;
}

export function readSalvaged(survey: LogSurvey, progress: Progress, doing: string, reader: SalvageVisitor): void {
  const all = survey.segments.reduce((sum, { bytes }) => sum + bytes, 0);
  const { window, events } = walkLog(survey);
  const salvage = new Salvage(reader, window, (done) => progress.report(doing, done, all));
  for (const [segment, event] of events) {
    if (event.type === 'missing') salvage.missing(event);
    else if (segment !== undefined) salvage.visit(segment, event);
  }
}

class Salvage {
  readonly #reader: SalvageVisitor;
  readonly #window: ReadWindow;
  readonly #report: (doneBytes: number) => void;
  readonly #cursor = new RecordCursor();
  /** The total size of the segments so far, including the current one. */
  #begun = 0;

  constructor(reader: SalvageVisitor, window: ReadWindow, report: (doneBytes: number) => void) {
    this.#reader = reader;
    this.#window = window;
    this.#report = report;
  }

  visit(segment: SurveyedSegment, event: SegmentBegins | SegmentEvent): void {
    switch (event.type) {
      case 'segment':
        this.#begun += segment.bytes;
        this.#reader.segment?.(segment);
        break;
      case 'frame':
        this.#report(this.#begun - segment.bytes + event.frame.header.offset);
        this.#frame(segment, event);
        break;
      case 'damage':
        this.#damage(segment, event);
        break;
      case 'torn':
        this.#reader.torn?.(segment, event);
    }
  }

  #frame(segment: SurveyedSegment, { frame }: ValidFrame): void {
    this.#reader.frame?.(frame.header.seq);
    if (frame.header.type !== FRAME_TYPE.records) return;
    this.#pointAtWindow();
    walkRecords(this.#cursor, recordRange(segment, frame), (record) => this.#reader.record(record));
    this.#reader.frameEnd?.();
  }

  #damage(segment: SurveyedSegment, damage: Damage): void {
    const left = findIntactRecords(this.#window, damage);
    this.#pointAtWindow();
    const { offset, end, problem, firstSeq, lastSeq } = damage;
    const noFrame = lastSeq !== undefined && lastSeq < firstSeq;
    const recordsLost = noFrame ? 0 : left.lost;
    const place = { file: segment.name, offset, bytes: end - offset, problem, firstSeq, lastSeq };
    const gap = { ...place, recordsSaved: left.intact.length, recordsLost };
    this.#reader.gapBegins?.(gap);
    for (const at of left.intact) {
      this.#cursor.point(at, makeLocation(segment.number, offset + at - left.at));
      this.#reader.record(this.#cursor);
    }
    if (left.intact.length > 0) this.#reader.frameEnd?.();
    this.#reader.gapEnds?.(gap);
  }

  /** The window may have replaced its buffer. */
  #pointAtWindow(): void {
    this.#cursor.buffer = this.#window.buffer;
    this.#cursor.view = this.#window.view;
  }

  missing({ first, last, firstSeq, lastSeq }: MissingSegments): void {
    const file = segmentName(first);
    const more = last === undefined ? ' (and any after it)' : last > first ? ` (and ${last - first} more)` : '';
    const gap = { file, offset: 0, bytes: 0, problem: `the file${more} is missing`, firstSeq, lastSeq };
    const intact = { ...gap, recordsSaved: 0, recordsLost: undefined };
    this.#reader.gapBegins?.(intact);
    this.#reader.gapEnds?.(intact);
  }
}
