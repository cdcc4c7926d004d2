import { locationOffset, locationSegment, segmentName } from '../../log/format/segment-name.js';
import type { LogRecord } from '../../log/log-record.js';
import { RecordError } from '../../state/records/record-body.js';

/** An intact record that repair could not apply. */
export interface LeftOutRecord {
  readonly file: string;
  readonly offset: number;
  readonly kind: number;
  readonly problem: string;
}

export function leftOut(record: LogRecord, problem: string): LeftOutRecord {
  const { location, kind } = record;
  return { file: segmentName(locationSegment(location)), offset: locationOffset(location), kind, problem };
}

/** Runs `decode`, passing any RecordError to `onInvalid` as a message. */
export function decoding(decode: () => void, onInvalid: (problem: string) => void): void {
  try {
    decode();
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
    onInvalid(`the record ${error.message}`);
  }
}
