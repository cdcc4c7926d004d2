import type { JobError } from '@holdfast/contract';
import { STATE } from '../jobs/job-state.js';
import { BodyReader, BodyWriter, type JobEntry, type RecordBody, RecordError } from './record-body.js';
import { errorBodyBytes, errorBytes, HAS_DETAILS, readError, writeError } from './settle-records.js';

/*
 * DECIDE  atMs u64 · id u64 · previous u64 · outcome u8 · error (only if the outcome is dead)
 */
export const OUTCOME_AT = 8 + 8 + 8;
const HEAD_BYTES = OUTCOME_AT + 1;
const PREVIOUS_AT = 16;

/** What a decision made of its job. The stored number is the index. */
const OUTCOMES = ['suspended', 'scheduled', 'ready', 'dead', 'cancelled'] as const;

export type DecidedOutcome =
  | { readonly outcome: Exclude<(typeof OUTCOMES)[number], 'dead'> }
  | { readonly outcome: 'dead'; readonly error: JobError };

export type DecideFields = DecidedOutcome & { readonly atMs: number; readonly id: number; readonly previous: number };

export function stateAfter({ outcome }: DecidedOutcome): number {
  return outcome === 'suspended' ? STATE.scheduled : STATE[outcome];
}

export function decideBodyBytes(decided: DecidedOutcome, withDetails = true): number {
  return HEAD_BYTES + (decided.outcome === 'dead' ? errorBodyBytes(errorBytes(decided.error, withDetails)) : 0);
}

/** The log must have `LOG_FEATURE.flows` before it gets the record. See `errorBytes` for `withDetails`. */
export function encodeDecide(body: RecordBody, fields: DecideFields, withDetails = true): void {
  const writer = new BodyWriter(body).u64(fields.atMs).u64(fields.id).u64(fields.previous);
  const number = OUTCOMES.indexOf(fields.outcome);
  if (fields.outcome === 'dead') writeError(writer, number, errorBytes(fields.error, withDetails));
  else writer.u8(number);
}

/** @throws RecordError */
export function decodeDecide(body: RecordBody): DecideFields {
  const reader = new BodyReader(body);
  const head = { atMs: reader.u64(), id: reader.u64(), previous: reader.u64() };
  const number = reader.u8();
  const outcome = OUTCOMES[number & ~HAS_DETAILS];
  if (outcome === undefined) throw new RecordError(`has the unknown decision outcome ${number}`);
  if (outcome === 'dead') return { ...head, outcome, error: readError(reader, number, true) };
  reader.end();
  return { ...head, outcome };
}

/** @throws RecordError */
export function decidedJob(body: RecordBody): JobEntry {
  return { id: decodeDecide(body).id, effect: 'updates', token: 0, previousAt: body.offset + PREVIOUS_AT };
}
