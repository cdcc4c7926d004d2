import { describedValue } from '../../described-value.js';
import { InvalidArgumentError } from '../../errors.js';
import type { ErrorDetails, JobError } from '../../job-error.js';
import type { AckItem, EndedLease, FailItem, LeaseRef } from '../../job-store.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { detailsOf } from '../error-details.js';
import { cutText } from '../truncate.js';
import { checkedMs, checkItems } from './calls.js';
import { invalidArgument } from './subject.js';
import { bytesBeyond, jsonObjectProblem, payloadProblem } from './text.js';

/** Checks the limits on the number of items and the total size of the results in one ack call. */
export function checkAck(items: readonly AckItem[]): void {
  checkItems('ack', items);
  if (items.length === 1) return;
  const bytes = bytesBeyond(items, (item) => item?.result, LIMITS.settleBytesMax);
  if (bytes !== undefined) {
    throw new InvalidArgumentError(
      'The total size in bytes of the results in one ack',
      bytes,
      `at most ${LIMITS.settleBytesMax}`,
    );
  }
}

export function checkLease(argument: string, index: number, item: LeaseRef): void {
  if (typeof item?.id !== 'string') throw new InvalidArgumentError(`${argument}[${index}].id`, item?.id, 'a job id');
  if (typeof item.token !== 'string') {
    throw new InvalidArgumentError(`${argument}[${index}].token`, item.token, 'a lease token');
  }
}

/** Returns whether the item is `unstarted`. */
export function checkedUnstarted(argument: string, index: number, { unstarted }: EndedLease): boolean {
  if (unstarted === undefined || unstarted === true) return unstarted === true;
  throw new InvalidArgumentError(`${argument}[${index}].unstarted`, unstarted, 'true or omitted');
}

export function checkResult(index: number, { result, resultLost }: Omit<AckItem, keyof LeaseRef>): void {
  if (resultLost !== undefined && (resultLost !== true || result !== undefined)) {
    throw new InvalidArgumentError(
      `ack[${index}].resultLost`,
      resultLost,
      'true or omitted, and omitted if there is a result',
    );
  }
  if (result === undefined) return;
  const problem = payloadProblem(result, LIMITS.resultBytesMax);
  if (problem !== undefined) throw invalidArgument(`ack[${index}].result`, problem);
}

/** Truncates an error to the storable size. A failure must always be recorded, so errors are never rejected. */
export function shortened(error: JobError): JobError {
  const stack = error?.stack;
  return {
    class: cutText(textOf(error?.class), LIMITS.errorClassBytesMax),
    message: cutText(textOf(error?.message), LIMITS.errorMessageBytesMax),
    ...(stack === undefined || stack === '' ? {} : { stack: cutText(textOf(stack), LIMITS.errorStackBytesMax) }),
    ...(typeof error === 'object' && error !== null && storableDetails(detailsOf(error))),
  };
}

/** The details from which stores compute an error's group, or the lines for the previous release. */
const DETAIL_CHECKS = new Map<string, (value: unknown) => boolean>([
  ['code', (code) => typeof code === 'string'],
  ['status', Number.isInteger],
  ['steps', (steps) => Array.isArray(steps) && steps.every((step) => typeof step === 'string')],
  ['chunkSize', Number.isInteger],
  ['failingSinceMs', isTime],
  ['lastSeenAtMs', isTime],
  ['endedBy', (reason) => typeof reason === 'string'],
  ['crashes', Number.isInteger],
]);

function isTime(ms: unknown): boolean {
  return typeof ms === 'number' && !Number.isNaN(new Date(ms).getTime());
}

/** Drops a detail of the wrong type, because a failure must be recorded. Only the names of steps can be long. */
function storableDetails(given: ErrorDetails): ErrorDetails {
  const valid = Object.entries(given).filter(([name, value]) => DETAIL_CHECKS.get(name)?.(value) ?? true);
  const details: ErrorDetails = Object.fromEntries(valid);
  const { steps: _, ...others } = details;
  const kept = [details, others].find((one) => jsonObjectProblem(one, LIMITS.errorDetailsBytesMax) === undefined);
  return JSON.parse(JSON.stringify(kept ?? {}));
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : describedValue(value);
}

export function checkedThen(then: FailItem['then'], index: number): FailItem['then'] {
  if (then === 'backoff' || then === 'dead' || then === 'cancel') return then;
  if (typeof then !== 'object' || then === null) {
    throw new InvalidArgumentError(`fail[${index}].then`, then, "'backoff', 'dead', 'cancel' or { retryInMs }");
  }
  return { retryInMs: checkedMs(`fail[${index}].then.retryInMs`, then.retryInMs, 0, LIMITS.delayMsMax) };
}
