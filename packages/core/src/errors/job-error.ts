import {
  type EndReason,
  type ErrorDetails,
  HoldfastError,
  type JobError,
  JobTimeoutError,
  StepFailedError,
  StepTimeoutError,
  StepUsageError,
} from '@holdfast/contract';
import { cutText, detailsOf, ERROR_STEPS_MAX, isErrorCode, STORE_LIMITS } from '@holdfast/contract/internal';
import {
  aggregatedErrors,
  causesOf,
  describeValue,
  firstError,
  innermostCause,
  isError,
  messageOf,
  readOr,
  UNREADABLE,
} from './error-cause.js';

const CAUSES_MAX = 3;

/** Where HTTP clients, Nest, the AWS SDK and Nodemailer keep the status of a response. */
const STATUS_PATHS = [
  ['status'],
  ['statusCode'],
  ['response', 'status'],
  ['response', 'statusCode'],
  ['$metadata', 'httpStatusCode'],
  ['responseCode'],
] as const;

/** The properties by which applications tell errors apart. */
export type Codes = Partial<Record<'code' | 'status' | 'statusCode', string | number>>;

/** Why a job or a step is not retried. */
export type RetryEnd = { readonly endedBy: EndReason } & Pick<ErrorDetails, 'deadlineMs' | 'crashes'>;

/** The details of the errors that are copies of others. */
const copies = new WeakMap<object, ErrorDetails>();
/** The results of `fromJobError`, which lack the properties and causes of their originals. */
const flatCopies = new WeakSet<Error>();
const failedSteps = new WeakMap<object, readonly string[]>();
const chunkSizes = new WeakMap<object, number>();

/** Makes `toJobError` name the steps in which an error occurred, without changing the error that a handler catches. */
export function attributeToSteps(thrown: unknown, steps: readonly string[]): void {
  if (isError(thrown)) failedSteps.set(thrown, steps);
}

/** Makes `toJobError` say for how many jobs a handler of chunks has thrown an error. */
export function attributeToChunk(thrown: unknown, size: number): void {
  if (isError(thrown)) chunkSizes.set(thrown, size);
}

/** Makes `toJobError` give a copy the details of its original, whose properties it may lack. */
export function markAsCopy(copy: Error, original: JobError): void {
  copies.set(copy, detailsOf(original));
}

/** For an error whose frames are all Holdfast's. In a bundle, they would be taken for the place of the failure. */
export function withoutFrames<Thrown extends Error>(error: Thrown): Thrown {
  return Object.assign(error, { stack: `${error.name}: ${error.message}` });
}

/**
 * Describes anything that can be thrown, within the limits of a store. The message names the innermost cause, because
 * job lists do not show the stack. The stack includes the stacks of causes and aggregated errors. Never throws.
 */
export function toJobError(thrown: unknown): JobError {
  if (!isError(thrown)) {
    const type = thrown === null ? 'null' : typeof thrown;
    const message = cutText(describeValue(thrown), STORE_LIMITS.errorMessageBytesMax);
    return { class: type, message, origin: 'handler' };
  }
  const name = cutText(
    readOr('Error', () => className(thrown)),
    STORE_LIMITS.errorClassBytesMax,
  );
  const message = messageWithCause(thrown);
  const stack = cutText(stackWithCauses(thrown), STORE_LIMITS.errorStackBytesMax);
  return { class: name, message, ...(stack !== '' && { stack }), ...detailsOfThrown(thrown) };
}

/** Leaves out why a job was or was not retried, which a copy may have from an earlier attempt. */
function detailsOfThrown(thrown: Error): ErrorDetails {
  const chain = [thrown, ...causesOf(thrown, CAUSES_MAX)];
  const copy = copies.get(thrown);
  const steps = [...new Set(chain.flatMap(stepsOf))].slice(0, ERROR_STEPS_MAX);
  const chunkSize = chunkSizes.get(thrown) ?? copy?.chunkSize ?? 1;
  return {
    origin: copy?.origin ?? (readOr(false, () => isTimeout(thrown)) ? 'timeout' : 'handler'),
    ...(flatCopies.has(thrown) ? propertyCodes([copy]) : codesOfChain(chain)),
    ...(steps.length > 0 && { steps }),
    ...(chunkSize > 1 && { chunkSize }),
  };
}

function stepsOf(error: unknown): readonly string[] {
  const own = readOr([], () =>
    error instanceof StepFailedError || error instanceof StepUsageError ? [error.step] : [],
  );
  return [...own, ...(failedSteps.get(error as object) ?? copies.get(error as object)?.steps ?? [])];
}

function isTimeout(error: unknown): boolean {
  if (error instanceof StepFailedError) return isTimeout(error.cause);
  return error instanceof JobTimeoutError || error instanceof StepTimeoutError;
}

/**
 * Makes a copy of an error that was thrown elsewhere. Its stack already includes the causes.
 * @param copy An instance of the class that the copy should have.
 */
export function fromJobError(error: JobError, codes?: Codes, copy = new Error(error.message)): Error {
  const { class: name, message, stack } = error;
  markAsCopy(copy, error);
  flatCopies.add(copy);
  return Object.assign(copy, codes, { name, message, stack: stack ?? `${name}: ${message}` });
}

/** Never throws. */
export function codesOf(thrown: unknown): Codes {
  const entries = ['code', 'status', 'statusCode'].map((name) => [name, valueAt(firstError(thrown), [name])]);
  return Object.fromEntries(entries.filter(([, value]) => typeof value === 'string' || typeof value === 'number'));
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
  const chain = [error, ...causesOf(error, CAUSES_MAX)];
  const causes = [...chain.slice(1), ...chain.flatMap(aggregatedErrors).filter((part) => !chain.includes(part))];
  return [stack, ...causes.map((cause) => `caused by ${describeCause(cause)}`)].join('\n');
}

function describeCause(cause: unknown): string {
  return isError(cause) ? readOr(UNREADABLE, () => String(cause.stack ?? cause.message)) : describeValue(cause);
}

/** Stored fingerprints include the codes of an original only if it was the last cause, and no property had one. */
function codesOfChain(chain: readonly unknown[]): Pick<ErrorDetails, 'status' | 'code'> {
  const codes = propertyCodes(chain);
  return Object.keys(codes).length > 0 ? codes : propertyCodes([copies.get(chain.at(-1) as object)]);
}

/** The first status and the first error code among the properties of an error and its causes. Never throws. */
function propertyCodes(chain: readonly unknown[]): Pick<ErrorDetails, 'status' | 'code'> {
  // Each of Holdfast's own errors has a class of its own, so its code adds nothing.
  const errors = chain.filter((error) => readOr(false, () => !(error instanceof HoldfastError)));
  // A step's copy of one has its `outcome`. Its status is meant for a route, and is not that of a failed request.
  const foreign = errors.filter((error) => valueAt(error, ['outcome']) !== 'rejected');
  const status = foreign.flatMap((error) => STATUS_PATHS.map((path) => valueAt(error, path))).find(isStatus);
  const code = errors.map((error) => valueAt(error, ['code'])).find(isCode);
  return { ...(status !== undefined && { status }), ...(code !== undefined && { code: String(code) }) };
}

function valueAt(error: unknown, path: readonly string[]): unknown {
  return readOr(undefined, () => path.reduce((value, key) => (value as Record<string, unknown>)?.[key], error));
}

function isStatus(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 100 && value < 600;
}

function isCode(value: unknown): boolean {
  return (typeof value === 'string' || typeof value === 'number') && isErrorCode(String(value));
}
