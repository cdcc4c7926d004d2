import {
  decodeFrameHeader,
  FRAME_HEADER_BYTES,
  FRAME_TYPE,
  type FrameHeader,
  frameBytes,
} from '../../log/format/frame-codec.js';
import { RECORD_HEADER_BYTES, RecordCursor, type RecordRange, recordMatches } from '../../log/format/record-codec.js';
import { SEGMENT_HEADER_BYTES } from '../../log/format/segment-header.js';
import { makeLocation } from '../../log/format/segment-name.js';
import { type Frame, FrameReader, findEvidence } from '../../log/reading/frame-reader.js';
import type { ReadWindow } from '../../log/reading/read-window.js';
import type { SurveyedSegment } from './log-survey.js';

/** A valid frame. Its bytes stay in the read window until the next event. */
export interface ValidFrame {
  readonly type: 'frame';
  readonly frame: Frame;
}

/** Bytes that were durable but no longer form valid frames. */
export interface Damage {
  readonly type: 'damage';
  readonly offset: number;
  /** The offset of the next valid frame, or the end of the file. */
  readonly end: number;
  readonly problem: string;
  readonly firstSeq: number;
  /** Less than `firstSeq` if no frame was lost. `undefined` if unknown. */
  readonly lastSeq: number | undefined;
  /** The frame's header, if only its records are damaged. */
  readonly header: FrameHeader | undefined;
  /** Whether all lost frames were of types that carry no records. */
  readonly heldNoRecords: boolean;
}

/** An incomplete write that was never acknowledged as durable. Opening the store truncates it. */
export interface TornEnd {
  readonly type: 'torn';
  readonly offset: number;
  readonly bytes: number;
  readonly problem: string;
  readonly firstSeq: number;
}

export type SegmentEvent = ValidFrame | Damage | TornEnd;

/**
 * Walks a segment from its first frame to its end. It distinguishes damage from a torn write as recovery does (see
 * log-store/README.md), but continues after damage, at the next valid frame header with this file's salt and the
 * right offset.
 */
export function walkSegment(segment: SurveyedSegment, firstSeq: number, window: ReadWindow): Generator<SegmentEvent> {
  return new SegmentWalk(segment, firstSeq, window).events();
}

class SegmentWalk {
  readonly #segment: SurveyedSegment;
  readonly #window: ReadWindow;
  readonly #firstSeq: number;
  readonly #cursor = new RecordCursor();

  constructor(segment: SurveyedSegment, firstSeq: number, window: ReadWindow) {
    this.#segment = segment;
    this.#window = window;
    this.#firstSeq = firstSeq;
  }

  *events(): Generator<SegmentEvent> {
    const { file, salt, dataEnd } = this.#segment;
    if (salt === undefined) {
      if (dataEnd > SEGMENT_HEADER_BYTES || !this.#segment.isTail) yield this.#allLost();
      return;
    }
    const reader = new FrameReader(file, this.#window, { salt, firstSeq: this.#firstSeq });
    while (reader.position < dataEnd) {
      const frame = reader.next();
      if (frame !== undefined) {
        yield this.#checked(frame);
        continue;
      }
      const event = this.#analyzer(reader);
      yield event;
      if (event.type === 'torn' || event.lastSeq === undefined || event.end >= dataEnd) {
        if (event.type === 'damage' && event.lastSeq !== undefined) reader.nextSeq = event.lastSeq + 1;
        break;
      }
      resume(reader, event);
    }
    const missing = this.#missingEnd(reader);
    if (missing !== undefined) yield missing;
  }

  /** A frame's checksum also matches records that were damaged in memory, before it was computed. */
  #checked(frame: Frame): ValidFrame | Damage {
    const { header, bytes } = frame;
    const problem = header.type === FRAME_TYPE.records ? this.#recordProblem(frame) : undefined;
    if (problem === undefined) return { type: 'frame', frame };
    const place = { offset: header.offset, end: header.offset + bytes, firstSeq: header.seq, lastSeq: header.seq };
    return { type: 'damage', ...place, problem, header, heldNoRecords: false };
  }

  #recordProblem(frame: Frame): string | undefined {
    const cursor = this.#cursor;
    cursor.buffer = this.#window.buffer;
    cursor.view = this.#window.view;
    cursor.enter(recordRange(this.#segment, frame));
    while (cursor.next()) {
      const isIntact = recordMatches(
        cursor.buffer,
        cursor.view,
        cursor.offset - RECORD_HEADER_BYTES,
        cursor.recordBytes,
      );
      if (!isIntact) return 'a record does not match its own checksum';
    }
    return cursor.wrong()?.problem;
  }

  /** Without a salt, no frame can be proven to belong to this file. */
  #allLost(): Damage {
    const { headerProblem, bytes, end } = this.#segment;
    const problem = `${headerProblem}, and no frame can be proven to belong to it`;
    const place = { offset: 0, end: bytes, firstSeq: this.#firstSeq, lastSeq: end?.lastSeq };
    return { type: 'damage', ...place, problem, header: undefined, heldNoRecords: false };
  }

  #analyzer(reader: FrameReader): Damage | TornEnd {
    const { position: offset, nextSeq, problem = 'there is no frame' } = reader;
    const { dataEnd, isTail } = this.#segment;
    const lastType = reader.last?.type;
    const isEnded = lastType === FRAME_TYPE.seal || lastType === FRAME_TYPE.close;
    if (isTail && !isEnded && !this.#hasEvidence(offset, nextSeq)) {
      return { type: 'torn', offset, bytes: dataEnd - offset, problem, firstSeq: nextSeq };
    }
    const header = this.#ownHeaderAt(offset);
    if (header !== undefined && header.seq > nextSeq) {
      const place = { offset, end: offset, firstSeq: nextSeq, lastSeq: header.seq - 1 };
      return { type: 'damage', ...place, problem: 'frames are missing', header: undefined, heldNoRecords: false };
    }
    if (header !== undefined && header.seq === nextSeq && !isEnded) {
      const end = Math.min(dataEnd, offset + frameBytes(header.recordsBytes));
      const heldNoRecords = header.type !== FRAME_TYPE.records;
      return { type: 'damage', offset, end, problem, firstSeq: nextSeq, lastSeq: nextSeq, header, heldNoRecords };
    }
    return this.#unknownUntilNext(reader, problem, isEnded);
  }

  #unknownUntilNext({ position: offset, nextSeq: firstSeq }: FrameReader, problem: string, isEnded: boolean): Damage {
    const { dataEnd, end: known } = this.#segment;
    const next = this.#findOwnHeader(offset + 8, firstSeq + 1);
    const end = next?.offset ?? dataEnd;
    const lastSeq = next === undefined ? (isEnded ? firstSeq - 1 : known?.lastSeq) : next.seq - 1;
    // A frame without records consists only of its header.
    const headersOnly = lastSeq !== undefined && end - offset === (lastSeq - firstSeq + 1) * FRAME_HEADER_BYTES;
    return { type: 'damage', offset, end, problem, firstSeq, lastSeq, header: undefined, heldNoRecords: headersOnly };
  }

  /** Detects a file that is shorter than its successor's header says. */
  #missingEnd({ position, nextSeq }: FrameReader): Damage | undefined {
    const { end, bytes } = this.#segment;
    if (end === undefined || nextSeq > end.lastSeq) return undefined;
    return {
      type: 'damage',
      offset: bytes,
      end: bytes,
      problem: 'its end is missing',
      firstSeq: nextSeq,
      lastSeq: end.lastSeq,
      header: undefined,
      heldNoRecords: nextSeq === end.lastSeq && position === end.bytes - FRAME_HEADER_BYTES,
    };
  }

  #hasEvidence(position: number, seq: number): boolean {
    const { salt = 0n, dataEnd } = this.#segment;
    return findEvidence(this.#window, { salt, position, dataEnd, seq }) !== undefined;
  }

  #findOwnHeader(from: number, seqMin: number): FrameHeader | undefined {
    for (let offset = from; offset < this.#segment.dataEnd; offset += 8) {
      const header = this.#ownHeaderAt(offset);
      if (header !== undefined && header.seq >= seqMin) return header;
    }
    return undefined;
  }

  #ownHeaderAt(offset: number): FrameHeader | undefined {
    const window = this.#window;
    const at = window.load(offset, FRAME_HEADER_BYTES);
    const header = at < 0 ? undefined : decodeFrameHeader(window.buffer, window.view, at);
    return header?.salt === this.#segment.salt && header?.offset === offset ? header : undefined;
  }
}

function resume(reader: FrameReader, { end, lastSeq, firstSeq }: Damage): void {
  reader.position = end;
  reader.nextSeq = (lastSeq ?? firstSeq - 1) + 1;
  reader.problem = undefined;
}

/** The position of a valid frame's records, in the read window and in the log. */
export function recordRange(segment: SurveyedSegment, { header, at }: Frame): RecordRange {
  const start = at + FRAME_HEADER_BYTES;
  const location = makeLocation(segment.number, header.offset + FRAME_HEADER_BYTES);
  return { start, end: start + header.recordsBytes, count: header.recordCount, location };
}
