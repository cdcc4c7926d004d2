import { HoldfastError, RequestMismatchError, StoreFailedError } from '@holdfast/contract';
import type { RecordSource, RequestTable } from '../../state/dedupe/request-table.js';
import { type EnqueueResult, resultCount } from '../../state/records/enqueue-result.js';
import { RECORD } from '../../state/records/record-kinds.js';
import {
  encodeNewRequest,
  FINGERPRINT_BYTES,
  newRequestBytes,
  REQUESTS_AT,
  type Request,
  requestBytesMax,
  type TextRange,
} from '../../state/records/remembered-record.js';
import type { Commits } from '../commit/commits.js';
import type { RequestColumn } from '../engine-calls.js';
import { EncodedPayloads } from '../payloads/encoded-payloads.js';

const FINGERPRINT_DIGITS = 2 * FINGERPRINT_BYTES;

/** An upper bound on the size of the records that remember these requests. */
export function requestRecordsBytes({ ranges }: RequestColumn): number {
  let bytes = 0;
  for (let at = 0; at < ranges.length; at += 2) bytes += requestBytesMax(ranges[at + 1]! - ranges[at]!);
  return bytes;
}

/** Looks up and records the requests of the enqueue being processed, which are addressed by their index. */
export class RequestIds {
  readonly #table: RequestTable;
  readonly #log: RecordSource;
  readonly #commits: Commits;
  #encoder: EncodedPayloads | undefined;
  #ids: Uint8Array = new Uint8Array(0);
  #fingerprints = '';

  constructor(table: RequestTable, log: RecordSource, commits: Commits) {
    this.#table = table;
    this.#log = log;
    this.#commits = commits;
  }

  begin({ ids, fingerprints }: RequestColumn): void {
    this.#encoder ??= new EncodedPayloads();
    this.#encoder.encode(ids);
    this.#ids = this.#encoder.all();
    this.#fingerprints = fingerprints;
  }

  /** Returns the original result of a repeated request, the error that rejects it, or `undefined` if it is new. */
  lookUp(index: number, jobs: number, nowMs: number): EnqueueResult | HoldfastError | undefined {
    let known: Request | undefined;
    try {
      known = this.#table.find(this.#idAt(index), nowMs, this.#log);
    } catch (error) {
      return unreadable(error);
    }
    if (known === undefined) return undefined;
    const isSame = this.#fingerprints.startsWith(known.fingerprint, index * FINGERPRINT_DIGITS);
    return isSame && resultCount(known.answer) === jobs ? known.answer : new RequestMismatchError(known.id);
  }

  /** Records the request id in the same frame as its jobs, so that a crash keeps both or neither. */
  remember(index: number, atMs: number, result: EnqueueResult): void {
    const id = this.#idAt(index);
    const bytes = newRequestBytes(id, result);
    const record = this.#commits.reserve(RECORD.remembered, REQUESTS_AT + bytes);
    encodeNewRequest(record, { id, atMs, result, digits: this.#fingerprints, digitsAt: index * FINGERPRINT_DIGITS });
    this.#table.remember(record, record.offset + REQUESTS_AT, bytes);
  }

  #idAt(index: number): TextRange {
    const { starts } = this.#encoder!;
    return { buffer: this.#ids, from: starts[index]!, to: starts[index + 1]! };
  }
}

/** Without the record it is unknown whether the request is a repeat, so the request is rejected. */
function unreadable(cause: unknown): HoldfastError {
  if (cause instanceof HoldfastError) return cause;
  const problem = cause instanceof Error ? cause.message : String(cause);
  const detail = `The log could not be read to look up the request id (${problem}). Try again.`;
  return new StoreFailedError('rejected', detail, { cause });
}
