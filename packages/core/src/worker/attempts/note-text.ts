import { cutText, invalidArgument, STORE_LIMITS, tooLarge } from '@holdfast/contract/internal';
import { writeJson } from '../../codecs/json-writer.js';
import { OVERSIZE_FACTOR, OVERSIZED, withSizeLimit } from '../../codecs/size-limit.js';
import { describeValue } from '../../errors/error-cause.js';

/**
 * Returns the JSON of a progress value, or `undefined` if there is nothing to show: for `undefined` and for numbers
 * such as 0 / 0.
 * @throws PayloadNotJsonError, InvalidArgumentError
 */
export function progressJson(value: unknown): string | undefined {
  if (value === undefined || (typeof value === 'number' && !Number.isFinite(value))) return undefined;
  const bytesMax = STORE_LIMITS.progressBytesMax;
  const json = withSizeLimit(
    (part, path, budget) => writeJson(part, path, { allowsNonFinite: true, hasBareErrors: true, budget }),
    value,
    'progress',
    bytesMax,
  );
  if (json !== OVERSIZED && Buffer.byteLength(json) <= bytesMax) return json;
  const bytes = json === OVERSIZED ? `more than ${OVERSIZE_FACTOR * bytesMax}` : Buffer.byteLength(json);
  throw invalidArgument('progress', tooLarge(bytesMax, bytes));
}

/**
 * Returns the stored text of a log line. Never throws, even if a JavaScript caller passes something other than a
 * string.
 */
export function logLineText(line: unknown): string {
  return cutText(describeValue(line), STORE_LIMITS.logLineBytesMax);
}
