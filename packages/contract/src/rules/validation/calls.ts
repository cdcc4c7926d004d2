import { typeOnly } from '../../described-value.js';
import { InvalidArgumentError } from '../../errors.js';
import type { WorkerName } from '../../job.js';
import type { ActionOrigin } from '../../job-selection.js';
import type { ClaimRequest } from '../../job-store.js';
import { integerRange, mustBe, oneOf } from '../../messages.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { invalidArgument, invalidValue, type Subject } from './subject.js';
import { nameProblem, textProblem } from './text.js';

/** Validation of call arguments. Each function throws an InvalidArgumentError that names the argument. */

/** A validated claim with defaults applied. The caller handles the signal. */
export interface CheckedClaim {
  readonly queues: readonly string[];
  readonly names: readonly string[] | undefined;
  readonly exceptNames?: readonly string[] | undefined;
  readonly limit: number;
  readonly leaseMs: number;
  readonly waitMs: number;
  /** Absent if the claim did not specify it. */
  readonly concurrency?: number;
  readonly worker: WorkerName;
}

/** Validates lists of names, and remembers the result for each array, because a worker repeats its lists. */
class NameLists {
  readonly #argument: string;
  readonly #bytesMax: number;
  readonly #known = new WeakMap<readonly string[], { readonly copy: readonly string[]; readonly wasFrozen: boolean }>();

  constructor(argument: string, bytesMax: number) {
    this.#argument = argument;
    this.#bytesMax = bytesMax;
  }

  /** Returns a frozen copy, and the same one for as long as `given` is unchanged. A frozen array is read only once. */
  checked(given: readonly string[]): readonly string[] {
    const known = this.#known.get(given);
    if (known !== undefined && (known.wasFrozen || areEqual(known.copy, given))) return known.copy;
    checkNames(this.#argument, given, this.#bytesMax);
    const copy = Object.freeze([...given]);
    this.#known.set(given, { copy, wasFrozen: Object.isFrozen(given) });
    return copy;
  }
}

const QUEUE_LISTS = new NameLists('claim.queues', LIMITS.queueNameBytesMax);
const NAME_LISTS = new NameLists('claim.names', LIMITS.jobNameBytesMax);
const EXCEPTION_LISTS = new NameLists('claim.exceptNames', LIMITS.jobNameBytesMax);

/** The reason with which a worker aborts a claim that it will follow with another. See `ClaimRequest.signal`. */
export const CLAIM_REPLACED = 'replaced';

/** Whether the jobs that were leased to a claim must be released. */
export function isClaimAbandoned(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true && signal.reason !== CLAIM_REPLACED;
}

export function checkedClaim(request: ClaimRequest): CheckedClaim {
  const queues = QUEUE_LISTS.checked(request.queues);
  const names = request.names === undefined ? undefined : NAME_LISTS.checked(request.names);
  const exceptNames = request.exceptNames === undefined ? undefined : EXCEPTION_LISTS.checked(request.exceptNames);
  if (names !== undefined && exceptNames !== undefined) {
    throw new InvalidArgumentError(
      'claim.exceptNames',
      'The claim has both names and exceptNames. Remove one of them.',
    );
  }
  checkInteger('claim.limit', request.limit, 1, LIMITS.claimJobsMax);
  const { concurrency } = request;
  if (concurrency !== undefined) checkInteger('claim.concurrency', concurrency, 1, Number.MAX_SAFE_INTEGER);
  checkText('claim.worker', request.worker, LIMITS.workerNameBytesMax);
  if (request.signal !== undefined && !(request.signal instanceof AbortSignal)) {
    throw new InvalidArgumentError('claim.signal', request.signal, 'an AbortSignal');
  }
  return {
    queues,
    names,
    limit: request.limit,
    leaseMs: checkedMs('claim.leaseMs', request.leaseMs, LIMITS.leaseMsMin, LIMITS.leaseMsMax),
    waitMs: checkedMs('claim.waitMs', request.waitMs ?? 0, 0, LIMITS.waitMsMax),
    worker: request.worker,
    ...(exceptNames === undefined ? {} : { exceptNames }),
    ...(concurrency === undefined ? {} : { concurrency }),
  };
}

/** Requires an array of at most `settleItemsMax` items. */
export function checkItems(argument: string, items: readonly unknown[]): void {
  if (!Array.isArray(items)) throw new InvalidArgumentError(argument, items, 'an array');
  if (items.length > LIMITS.settleItemsMax) {
    throw new InvalidArgumentError(`${argument}.length`, items.length, `at most ${LIMITS.settleItemsMax}`);
  }
}

/** @returns the duration in whole milliseconds, rounded up */
export function checkedMs(argument: string, ms: number, min: number, max: number): number {
  if (typeof ms !== 'number' || !(ms >= min && ms <= max)) {
    throw new InvalidArgumentError(argument, ms, `a number of milliseconds from ${min} to ${max}`);
  }
  return Math.ceil(ms);
}

export function checkInteger(subject: Subject, value: number, min: number, max: number): void {
  if (!Number.isInteger(value) || value < min || value > max)
    throw invalidValue(subject, value, integerRange(min, max));
}

/** Accepts `undefined`, because every flag is optional. */
export function checkBoolean(subject: Subject, value: unknown): void {
  if (value !== undefined && typeof value !== 'boolean') throw invalidValue(subject, value, 'a boolean');
}

export function checkOneOf(subject: Subject, value: unknown, allowed: readonly unknown[]): void {
  if (!allowed.includes(value)) throw invalidValue(subject, value, oneOf(allowed));
}

export function checkText(subject: Subject, text: string, bytesMax: number): void {
  const problem = nameProblem(text, bytesMax);
  if (problem !== undefined) throw invalidArgument(subject, problem);
}

/** For user data, which the error does not quote. */
export function checkTextOrEmpty(subject: Subject, text: string, bytesMax: number): void {
  const problem = typeof text === 'string' ? textProblem(text, bytesMax) : mustBe('a string', typeOnly(text));
  if (problem !== undefined) throw invalidArgument(subject, problem);
}

export function checkedActor(by: ActionOrigin): ActionOrigin {
  if (typeof by !== 'object' || by === null) throw new InvalidArgumentError('by', by, 'an object such as { actor }');
  checkText('by.actor', by.actor, LIMITS.actorBytesMax);
  if (by.reason === undefined || by.reason === '') return { actor: by.actor };
  checkText('by.reason', by.reason, LIMITS.reasonBytesMax);
  return { actor: by.actor, reason: by.reason };
}

/** Returns the queue names sorted and without duplicates. `undefined` means all queues. */
export function checkedQueueNames(names: readonly string[] | undefined): readonly string[] | undefined {
  if (names === undefined) return undefined;
  if (!Array.isArray(names)) throw new InvalidArgumentError('names', names, 'an array of queue names');
  for (const [index, name] of names.entries()) checkText(`names[${index}]`, name, LIMITS.queueNameBytesMax);
  return [...new Set<string>(names)].sort();
}

function areEqual(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((name, index) => name === other[index]);
}

function checkNames(argument: string, names: readonly string[], bytesMax: number): void {
  if (!Array.isArray(names) || names.length === 0) {
    throw new InvalidArgumentError(argument, names, 'an array of at least one name');
  }
  for (const [index, name] of names.entries()) checkText(`${argument}[${index}]`, name, bytesMax);
}
