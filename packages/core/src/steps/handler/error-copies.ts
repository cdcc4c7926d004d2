/** Keeps the parts of an error that a `catch` decides by, so that it decides the same way in a replay. */
import {
  CancelJob,
  HoldfastError,
  type JobError,
  RateLimited,
  RetryAfter,
  Snooze,
  StepFailedError,
  StepTimeoutError,
  UnrecoverableError,
} from '@holdfast/contract';
import { firstError, readOr } from '../../errors/error-cause.js';
import { markAsCopy, withoutFrames } from '../../errors/job-error.js';
import { isOutcomeUnknown, type StepRecord } from '../storage/step-records.js';

type Properties = Record<string, unknown>;

const LENGTH_MAX = 1000;
/** These come first, so that they always fit. They may also be inherited. */
const MAIN_PROPERTIES = ['code', 'name', 'outcome', 'status', 'statusCode'];
/** Where `fetch`, Axios, Nest and the AWS SDK keep their codes. */
const NESTED_OBJECTS = ['cause', 'response', 'data', '$metadata'];
const DEPTH_MAX = 2;
/** The worker acts on these classes if a handler throws a copy. */
const CLASSES_BY_CODE = new Map<unknown, { readonly prototype: Error }>([
  ['SNOOZE', Snooze],
  ['RATE_LIMITED', RateLimited],
  ['RETRY_AFTER', RetryAfter],
  ['CANCEL_JOB', CancelJob],
  ['UNRECOVERABLE', UnrecoverableError],
  ['STEP_FAILED', StepFailedError],
  ['STEP_TIMEOUT', StepTimeoutError],
]);

/** Marks an error that only shares its code with one of those classes. */
const IS_FOREIGN = '$foreign';

const detailedCopies = new WeakMap<object, () => Error>();

/** Returns the primitive properties that fit into about `lengthMax` characters, as JSON. Never throws. */
export function errorProperties(error: unknown, lengthMax = LENGTH_MAX): string {
  const thrown = firstError(error);
  let length = 0;
  const fits = (name: string, value: unknown): boolean => {
    if (value !== null && !['string', 'number', 'boolean'].includes(typeof value)) return false;
    const total = length + JSON.stringify([name, value]).length;
    if (total <= lengthMax) length = total;
    return total <= lengthMax;
  };
  if (!isObject(thrown)) return '{}';
  const kept: Properties = {};
  const copy = (from: Properties, to: Properties, namesOf: (from: Properties) => string[], depth = 0): void => {
    for (const name of namesOf(from))
      if (!(name in to) && name !== 'stack' && fits(name, from[name])) to[name] = from[name];
    if (CLASSES_BY_CODE.has(to.code) && !(from instanceof HoldfastError)) to[IS_FOREIGN] = true;
    for (const name of depth < DEPTH_MAX ? NESTED_OBJECTS : []) {
      const nested = from[name];
      if (!isObject(nested)) continue;
      to[name] ??= {};
      copy(nested, to[name] as Properties, namesOf, depth + 1);
    }
  };
  readOr(undefined, () => copy(thrown, kept, () => MAIN_PROPERTIES));
  readOr(undefined, () => copy(thrown, kept, (from) => ['message', ...Object.keys(from)]));
  return JSON.stringify(kept);
}

/**
 * What a step throws in place of its recorded error.
 * @param properties The parsed result of `errorProperties`.
 * @param original Stacks are not recorded, so only the run in which the step failed has the whole error.
 */
export function replayedError(step: StepRecord, properties: unknown, original?: JobError): Error {
  const { name, error, pin } = step;
  const listed = { name: error?.class, message: error?.message };
  const kept = isObject(properties) ? properties : {};
  const cause = toError({ ...kept, ...listed }, original?.stack);
  if (original !== undefined) markAsCopy(cause, original);
  // A step throws it as it is, because it is not a failure.
  if (cause instanceof CancelJob) return cause;
  const failure = withoutFrames(new StepFailedError(name, cause, isOutcomeUnknown(step)));
  // The first run caught the original error, so this one must pass the same tests.
  return pin === undefined ? failure : Object.assign(failure, kept, { cause, step: name });
}

/** Lets `withProperties` restore those of an isolate's error. On the copy itself, they would change what is stored. */
export function keepProperties(copy: Error, original: JobError, properties: string | undefined): Error {
  detailedCopies.set(copy, () => detailedCopy(original, properties));
  return copy;
}

export function withProperties(thrown: unknown): unknown {
  return detailedCopies.get(thrown as object)?.() ?? thrown;
}

/** Stands in for an error that was thrown in an isolate. @param properties The result of `errorProperties`. */
export function detailedCopy({ class: name, message, stack }: JobError, properties = '{}'): Error {
  return toError({ message, ...JSON.parse(properties), name }, stack);
}

function toError({ cause, message = '', [IS_FOREIGN]: isForeign, ...properties }: Properties, stack?: string): Error {
  const error = Object.assign(new Error(String(message)), properties);
  if (cause !== undefined) error.cause = isObject(cause) ? toError(cause) : cause;
  error.stack = stack ?? `${error.name}: ${error.message}`;
  // Records of release 0.1.0 lack the mark, but every HoldfastError has an `outcome`.
  const type = isForeign || !('outcome' in properties) ? undefined : CLASSES_BY_CODE.get(properties.code);
  return Object.setPrototypeOf(error, (type ?? Error).prototype);
}

function isObject(value: unknown): value is Properties {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !ArrayBuffer.isView(value);
}
