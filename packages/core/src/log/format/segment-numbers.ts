/** A location holds the number above 32 bits of offset, in 53 bits. */
export const SEGMENT_NUMBER_MAX = 2 ** 21 - 1;

/** Nine tenths are gone. */
export function areSegmentNumbersScarce(lastSegment: number): boolean {
  return lastSegment >= 0.9 * SEGMENT_NUMBER_MAX;
}

/** The log cannot have another segment. An application meets it as the cause of a StoreFailedError or a StoreOpenError. */
export class SegmentNumbersError extends Error {
  override readonly name = 'SegmentNumbersError';
  readonly code = 'SEGMENT_NUMBERS_USED_UP';

  constructor() {
    super(
      'its segment numbers are used up. Nothing that was stored is lost: stop the application, run `holdfast repair <dir> --to <new-dir>`, and go on with the new directory.',
    );
  }
}

/** Asked before a segment is made. @throws SegmentNumbersError */
export function requireSegmentNumber(segmentNumber: number): void {
  if (segmentNumber > SEGMENT_NUMBER_MAX) throw new SegmentNumbersError();
}
