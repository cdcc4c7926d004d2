/** A location is a 53-bit integer: 21 bits for the segment number and 32 for the offset. */
export const SEGMENT_NUMBER_MAX = 2 ** 21 - 1;

/** Whether 90% of the segment numbers have been used. */
export function areSegmentNumbersScarce(lastSegment: number): boolean {
  return lastSegment >= 0.9 * SEGMENT_NUMBER_MAX;
}

/**
 * The log has run out of segment numbers. Applications see this as the `cause` of a StoreFailedError or StoreOpenError.
 */
export class SegmentNumbersError extends Error {
  override readonly name = 'SegmentNumbersError';
  readonly code = 'SEGMENT_NUMBERS_USED_UP';

  constructor() {
    super(
      'its segment numbers are used up. No data is lost. Stop the application, run `holdfast repair <dir> --to <new-dir>`, and restart with the new directory.',
    );
  }
}

/**
 * Call this before creating a segment.
 * @throws SegmentNumbersError
 */
export function requireSegmentNumber(segmentNumber: number): void {
  if (segmentNumber > SEGMENT_NUMBER_MAX) throw new SegmentNumbersError();
}
