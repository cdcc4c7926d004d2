import { FRAME_TYPE } from '../../log/format/frame-codec.js';
import { ReadWindow } from '../../log/reading/read-window.js';
import type { LogSurvey, SurveyedSegment } from './log-survey.js';
import { type SegmentEvent, walkSegment } from './segment-walk.js';

export interface SegmentBegins {
  readonly type: 'segment';
}

/** A range of missing segment files. */
export interface MissingSegments {
  readonly type: 'missing';
  readonly first: number;
  /** `undefined` if the number of missing segments is unknown. */
  readonly last: number | undefined;
  readonly firstSeq: number;
  readonly lastSeq: number | undefined;
}

export interface LogWalk {
  readonly window: ReadWindow;
  /** Each event with its segment. A `missing` event comes with the segment after the gap. */
  readonly events: Generator<readonly [SurveyedSegment | undefined, SegmentBegins | MissingSegments | SegmentEvent]>;
}

/** Yields all frames of a log in order, and an event for each damaged or missing range. */
export function walkLog(survey: LogSurvey): LogWalk {
  const window = new ReadWindow();
  return { window, events: events(survey, window) };
}

function* events(survey: LogSurvey, window: ReadWindow): LogWalk['events'] {
  let nextNumber = Math.max(1, survey.newest?.minSegment ?? 1);
  let nextSeq: number | undefined;
  let sealed = false;
  for (const segment of survey.segments) {
    const firstSeq = segment.firstSeq ?? nextSeq ?? 1;
    if (segment.number > nextNumber) {
      const missing = { first: nextNumber, last: segment.number - 1, firstSeq: nextSeq ?? 1, lastSeq: firstSeq - 1 };
      yield [segment, { type: 'missing', ...missing }];
    }
    yield [segment, { type: 'segment' }];
    nextNumber = segment.number + 1;
    nextSeq = firstSeq;
    sealed = false;
    for (const event of walkSegment(segment, firstSeq, window)) {
      yield [segment, event];
      nextSeq = seqAfter(event, nextSeq);
      sealed = event.type === 'frame' && event.frame.header.type === FRAME_TYPE.seal;
    }
  }
  // A segment is sealed only after its successor is durable, so that successor must be missing.
  if (sealed)
    yield [
      undefined,
      { type: 'missing', first: nextNumber, last: undefined, firstSeq: nextSeq ?? 1, lastSeq: undefined },
    ];
}

function seqAfter(event: SegmentEvent, nextSeq: number): number {
  if (event.type === 'frame') return event.frame.header.seq + 1;
  return event.type === 'damage' ? (event.lastSeq ?? nextSeq - 1) + 1 : nextSeq;
}
