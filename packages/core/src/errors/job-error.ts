import { HoldfastError, type JobError } from '@holdfast/contract';
import { codesLine, cutText, type ErrorCode, isErrorCode, STORE_LIMITS, stepLines } from '@holdfast/contract/internal';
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

/** The results of `fromJobError`, whose stacks already end with their codes. */
const copies = new WeakSet<Error>();
const failedSteps = new WeakMap<object, readonly string[]>();
const chunkSizes = new WeakMap<object, number>();
/** Stores keep only an error's class, message and stack, so the size of its chunk is a line of the stack. */
const CHUNK_LINE = /^thrown for a whole chunk of (\d+) jobs$/m;

/** Makes `toJobError` name the steps in which an error occurred, without changing the error that a handler catches. */
export function attributeToSteps(thrown: unknown, steps: readonly string[]): void {
  if (isError(thrown)) failedSteps.set(thrown, steps);
}

/** Makes `toJobError` say for how many jobs a handler of chunks has thrown an error. */
export function attributeToChunk(thrown: unknown, size: number): void {
  if (isError(thrown)) chunkSizes.set(thrown, size);
}

export function chunkSizeOf({ stack = '' }: JobError): number | undefined {
  return Number(CHUNK_LINE.exec(stack)?.[1]) || undefined;
}

/** For an error whose frames are all Holdfast's. In a bundle, they would be taken for the place of the failure. */
export function withoutFrames<Thrown extends Error>(error: Thrown): Thrown {
  return Object.assign(error, { stack: `${error.name}: ${error.message}` });
}

/**
 * Describes anything that can be thrown, within the limits of a store. The message names the innermost cause, because
 * job lists do not show the stack. The stack includes the stacks of causes and aggregated errors, and ends with
 * its chunk, its steps and the status and code that the error has as properties. Never throws.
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
  const chain = [thrown, ...causesOf(thrown, CAUSES_MAX)];
  const steps = chain.flatMap((link) => failedSteps.get(link as object) ?? []);
  const size = chunkSizes.get(thrown) ?? 1;
  const chunkLine = size > 1 ? `\nthrown for a whole chunk of ${size} jobs` : '';
  const end = copies.has(thrown) ? '' : chunkLine + stepLines(steps) + codesLine(propertyCodes(chain));
  const stack = cutText(stackWithCauses(thrown), STORE_LIMITS.errorStackBytesMax - Buffer.byteLength(end)) + end;
  return stack === '' ? { class: name, message } : { class: name, message, stack };
}

/**
 * Makes a copy of an error that was thrown elsewhere. Its stack already includes the causes.
 * @param copy An instance of the class that the copy should have.
 */
export function fromJobError(
  { class: name, message, stack }: JobError,
  codes?: Codes,
  copy = new Error(message),
): Error {
  copies.add(copy);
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

/** The first status and the first error code among the properties of an error and its causes. Never throws. */
function propertyCodes(chain: readonly unknown[]): ErrorCode[] {
  // Each of Holdfast's own errors has a class of its own, so its code adds nothing.
  const errors = chain.filter((error) => readOr(false, () => !(error instanceof HoldfastError)));
  const status = errors.flatMap((error) => STATUS_PATHS.map((path) => valueAt(error, path))).find(isStatus);
  const code = errors.map((error) => valueAt(error, ['code'])).find(isCode);
  return [
    ...(status === undefined ? [] : [{ label: 'status', value: String(status) } as const]),
    ...(code === undefined ? [] : [{ label: 'code', value: String(code) } as const]),
  ];
}

function valueAt(error: unknown, path: readonly string[]): unknown {
  return readOr(undefined, () => path.reduce((value, key) => (value as Record<string, unknown>)?.[key], error));
}

function isStatus(value: unknown): boolean {
  return typeof value === 'number' && Number.isInteger(value) && value >= 100 && value < 600;
}

function isCode(value: unknown): boolean {
  return (typeof value === 'string' || typeof value === 'number') && isErrorCode(String(value));
}
