import type { JobError } from '@holdfast/contract';
import { codesLine, cutText, STORE_LIMITS } from '@holdfast/contract/rules';
import {
  aggregatedErrors,
  causesOf,
  describeValue,
  innermostCause,
  isError,
  messageOf,
  readOr,
  UNREADABLE,
} from './error-cause.js';
import { propertyCodes } from './property-codes.js';

const CAUSES_MAX = 3;

/**
 * Describes anything that can be thrown, within the limits of a store. The message names the innermost cause, because
 * job lists do not show the stack. The stack includes the stacks of causes and aggregated errors, and ends with
 * the status and code that the error has as properties. Never throws.
 */
export function toJobError(thrown: unknown): JobError {
  if (!isError(thrown)) {
    const type = thrown === null ? 'null' : typeof thrown;
    return { class: type, message: cutText(describeValue(thrown), STORE_LIMITS.errorMessageBytesMax) };
  }
  const name = cutText(
    readOr('Error', () => className(thrown)),
    STORE_LIMITS.errorClassBytesMax,
  );
  const message = messageWithCause(thrown);
  const codes = codesLine(propertyCodes([thrown, ...causesOf(thrown, CAUSES_MAX)]));
  const stack = cutText(stackWithCauses(thrown), STORE_LIMITS.errorStackBytesMax - codes.length) + codes;
  return stack === '' ? { class: name, message } : { class: name, message, stack };
}

/** Most classes that extend Error do not set `name`. */
function className(error: Error): string {
  return String(error.name === 'Error' ? error.constructor.name || 'Error' : error.name);
}

function messageWithCause(error: Error): string {
  const message = readOr(UNREADABLE, () => messageOf(error));
  const cause = innermostCause(error);
  const suffix = cause === undefined ? '' : ` (caused by ${cause})`;
  return `${cutText(message, STORE_LIMITS.errorMessageBytesMax - Buffer.byteLength(suffix))}${suffix}`;
}

function stackWithCauses(error: Error): string {
  const stack = readOr('', () => String(error.stack ?? ''));
  const causes = [error, ...causesOf(error, CAUSES_MAX)].flatMap((link) => [link, ...aggregatedErrors(link)]).slice(1);
  return [stack, ...causes.map((cause) => `caused by ${describeCause(cause)}`)].join('\n');
}

function describeCause(cause: unknown): string {
  return isError(cause) ? readOr(UNREADABLE, () => String(cause.stack ?? cause.message)) : describeValue(cause);
}
