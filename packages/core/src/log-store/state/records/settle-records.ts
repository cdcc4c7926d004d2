import type { JobError } from '@holdfast/contract';
import { cutBytes, detailsText, errorForPrevious, readEarlierError } from '@holdfast/contract/internal';
import { LIMITS } from '../../bounds.js';
import type { ActionBytes } from './action-records.js';
import { BodyReader, BodyWriter, type JobEntry, parseObject, type RecordBody, RecordError } from './record-body.js';
import { CAUSE, type Cause } from './record-kinds.js';

/*
 * RETRY    atMs u64 · id u64 · token u64 · previous u64 · runAtMs u64 · cause u8 · error
 * DEAD     atMs u64 · id u64 · token u64 · previous u64 · cause u8 · error
 * WITHDRAW like DEAD; the handler cancelled the job, and the error gives the reason
 * RELEASE  atMs u64 · id u64 · token u64 · previous u64 · runAtMs u64
 * REDRIVE  atMs u64 · id u64 · previous u64 · actor str8 · reason str16 · groupPosition u64 (only if it is new)
 * error    class str8 · message str16 · stack str16 · details str16 (only if the byte before the error has HAS_DETAILS)
 */
const REFERENCE_BYTES = 32;
export const RELEASE_BODY_BYTES = REFERENCE_BYTES + 8;
const SETTLE_PREVIOUS_AT = 24;
const REDRIVE_PREVIOUS_AT = 16;
const ERROR_HEAD_BYTES = 1 + 2 + 2;
const REDRIVE_HEAD_BYTES = 8 + 8 + 8 + 1 + 2;
/** A flag in the byte before an error. The log must have `LOG_FEATURE.errorDetails` before it gets such a record. */
export const HAS_DETAILS = 0x80;

/** The fields common to the records that end a lease. */
export interface SettleFields {
  readonly atMs: number;
  readonly id: number;
  readonly token: number;
  readonly previous: number;
}

export interface RetryFields extends SettleFields {
  readonly runAtMs: number;
  readonly cause: Cause;
}

export interface DeadFields extends SettleFields {
  readonly cause: Cause;
}

export interface ReleaseFields extends SettleFields {
  readonly runAtMs: number;
}

export interface RedriveFields {
  readonly atMs: number;
  readonly id: number;
  readonly previous: number;
  /** The job's new position in its group, drawn from the job ids. If it is absent, the job keeps its position. */
  readonly groupPosition?: number | undefined;
}

/** An error as stored, with each text truncated to its limit. */
export interface ErrorBytes {
  readonly class: Uint8Array;
  readonly message: Uint8Array;
  readonly stack: Uint8Array;
  readonly details: Uint8Array | undefined;
}

/** @param withDetails Whether the log has `LOG_FEATURE.errorDetails`. */
export function errorBytes(error: JobError, withDetails = true): ErrorBytes {
  const texts = withDetails ? error : errorForPrevious(error);
  return {
    class: cutBytes(texts.class, LIMITS.errorClassBytesMax),
    message: cutBytes(texts.message, LIMITS.errorMessageBytesMax),
    stack: cutBytes(texts.stack ?? '', LIMITS.errorStackBytesMax),
    details: withDetails ? Buffer.from(detailsText(error)) : undefined,
  };
}

/** The error as a replay will read it. A dead job is grouped by this, so that a restart does not change its group. */
export function errorAsStored(error: JobError, withDetails: boolean): JobError {
  return withDetails ? error : readEarlierError(errorForPrevious(error));
}

export function retryBodyBytes(error: ErrorBytes): number {
  return RELEASE_BODY_BYTES + 1 + errorBodyBytes(error);
}

export function deadBodyBytes(error: ErrorBytes): number {
  return REFERENCE_BYTES + 1 + errorBodyBytes(error);
}

export function encodeRetry(body: RecordBody, fields: RetryFields, error: ErrorBytes): void {
  writeError(writeReference(body, fields).u64(fields.runAtMs), fields.cause, error);
}

export function encodeDead(body: RecordBody, fields: DeadFields, error: ErrorBytes): void {
  writeError(writeReference(body, fields), fields.cause, error);
}

export function encodeRelease(body: RecordBody, fields: ReleaseFields): void {
  writeReference(body, fields).u64(fields.runAtMs);
}

export function redriveBodyBytes(action: ActionBytes, groupPosition?: number): number {
  return REDRIVE_HEAD_BYTES + action.actor.length + action.reason.length + (groupPosition === undefined ? 0 : 8);
}

export function encodeRedrive(body: RecordBody, fields: RedriveFields, action: ActionBytes): void {
  const writer = new BodyWriter(body).u64(fields.atMs).u64(fields.id).u64(fields.previous);
  writer.str8(action.actor).str16(action.reason);
  if (fields.groupPosition !== undefined) writer.u64(fields.groupPosition);
}

/** If `withTexts` is false, only the length of the error is checked. @throws RecordError */
export function decodeRetry(body: RecordBody, withTexts: boolean): RetryFields & { readonly error: JobError } {
  const reader = new BodyReader(body);
  const { atMs, id, token, previous } = readReference(reader);
  const runAtMs = reader.u64();
  const byte = reader.u8();
  return { atMs, id, token, previous, runAtMs, cause: causeIn(byte), error: readError(reader, byte, withTexts) };
}

/** @throws RecordError */
export function decodeDead(body: RecordBody, withTexts: boolean): DeadFields & { readonly error: JobError } {
  const reader = new BodyReader(body);
  const { atMs, id, token, previous } = readReference(reader);
  const byte = reader.u8();
  return { atMs, id, token, previous, cause: causeIn(byte), error: readError(reader, byte, withTexts) };
}

/** @throws RecordError */
export function decodeRelease(body: RecordBody): ReleaseFields {
  const reader = new BodyReader(body);
  const { atMs, id, token, previous } = readReference(reader);
  const fields = { atMs, id, token, previous, runAtMs: reader.u64() };
  reader.end();
  return fields;
}

/** @throws RecordError */
export function decodeRedrive(body: RecordBody): RedriveFields & { readonly actor: string; readonly reason: string } {
  const reader = new BodyReader(body);
  const fields = {
    atMs: reader.u64(),
    id: reader.u64(),
    previous: reader.u64(),
    actor: reader.str8(),
    reason: reader.str16(),
    ...(reader.left >= 8 && { groupPosition: reader.u64() }),
  };
  reader.end();
  return fields;
}

/** The job of a RETRY, DEAD, WITHDRAW or RELEASE. */
export function settledJob({ offset }: RecordBody, { id, token }: SettleFields): JobEntry {
  return { id, effect: 'settles', token, previousAt: offset + SETTLE_PREVIOUS_AT };
}

/** @throws RecordError */
export function redrivenJob(body: RecordBody): JobEntry {
  return { id: decodeRedrive(body).id, effect: 'updates', token: 0, previousAt: body.offset + REDRIVE_PREVIOUS_AT };
}

/** The offset of the cause in the body of a RETRY, and in that of a DEAD or WITHDRAW. */
export const RETRY_CAUSE_AT = RELEASE_BODY_BYTES;
export const DEAD_CAUSE_AT = REFERENCE_BYTES;

export function errorBodyBytes(error: ErrorBytes): number {
  const detailsBytes = error.details === undefined ? 0 : 2 + error.details.length;
  return ERROR_HEAD_BYTES + error.class.length + error.message.length + error.stack.length + detailsBytes;
}

function writeReference(body: RecordBody, fields: SettleFields): BodyWriter {
  return new BodyWriter(body).u64(fields.atMs).u64(fields.id).u64(fields.token).u64(fields.previous);
}

/** Writes the byte that precedes the error, which is a cause or an outcome, and then the error. */
export function writeError(writer: BodyWriter, byte: number, error: ErrorBytes): void {
  writer.u8(error.details === undefined ? byte : byte | HAS_DETAILS);
  writer.str8(error.class).str16(error.message).str16(error.stack);
  if (error.details !== undefined) writer.str16(error.details);
}

function readReference(reader: BodyReader): SettleFields {
  return { atMs: reader.u64(), id: reader.u64(), token: reader.u64(), previous: reader.u64() };
}

function causeIn(byte: number): Cause {
  const cause = byte & ~HAS_DETAILS;
  if (cause === CAUSE.failed || cause === CAUSE.leaseExpired || cause === CAUSE.processEnded) return cause;
  throw new RecordError(`has the unknown failure cause ${cause}`);
}

const NO_ERROR: JobError = { class: '', message: '' };

/** @param byte The byte that precedes the error. @throws RecordError */
export function readError(reader: BodyReader, byte: number, withTexts: boolean): JobError {
  const hasDetails = (byte & HAS_DETAILS) !== 0;
  if (!withTexts) {
    reader.skip(reader.u8());
    reader.skip(reader.u16());
    reader.skip(reader.u16());
    if (hasDetails) reader.skip(reader.u16());
    reader.end();
    return NO_ERROR;
  }
  const name = reader.str8();
  const message = reader.str16();
  const stack = reader.str16();
  const details = hasDetails ? parseObject(reader.str16()) : undefined;
  reader.end();
  const texts = stack === '' ? { class: name, message } : { class: name, message, stack };
  return details === undefined ? readEarlierError(texts) : { ...texts, ...details };
}
