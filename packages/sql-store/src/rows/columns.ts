import type { AckItem, Backoff, Payload } from '@holdfast/contract';
import { payloadBytes } from '@holdfast/contract/internal';

export interface BackoffColumns {
  readonly backoff_base_ms: number;
  readonly backoff_max_ms: number;
  readonly backoff_doubles: boolean;
  readonly backoff_jitter: string;
  readonly backoff_name: string | null;
}

export function backoffOf(row: BackoffColumns): Backoff {
  return {
    kind: row.backoff_name !== null ? 'named' : row.backoff_doubles ? 'exponential' : 'fixed',
    jitter: row.backoff_jitter as Backoff['jitter'],
    baseMs: row.backoff_base_ms,
    maxMs: row.backoff_max_ms,
    ...(row.backoff_name === null ? {} : { name: row.backoff_name }),
  };
}

export function backoffColumns({ kind, baseMs, maxMs, jitter, name }: Backoff): BackoffColumns {
  return {
    backoff_base_ms: baseMs,
    backoff_max_ms: maxMs,
    backoff_doubles: kind !== 'fixed',
    backoff_jitter: jitter,
    backoff_name: name ?? null,
  };
}

/** Strings go into a text column, so that they are readable in the table. Bytes go into a binary column. */
export function payloadColumns(payload: Payload): readonly [text: string | null, bytes: Uint8Array | null] {
  if (typeof payload === 'string') return [payload, null];
  return [null, Buffer.from(payload)];
}

export function payloadOf(text: string | null, bytes: Uint8Array | null): Payload {
  if (text !== null) return text;
  return bytes === null ? '' : Uint8Array.from(bytes);
}

/** A lost result has neither text nor bytes, and a size of 1, as in the log store. */
export interface ResultColumns {
  readonly result_text: string | null;
  readonly result_bytes: Uint8Array | null;
  readonly result_size: number | null;
}

type Result = Pick<AckItem, 'result' | 'resultLost'>;

export function resultColumns({ result, resultLost }: Result) {
  if (result === undefined) return { result_text: null, result_bytes: null, result_size: resultLost ? 1 : 0 };
  const [result_text, result_bytes] = payloadColumns(result);
  return { result_text, result_bytes, result_size: payloadBytes([result]) };
}

export function resultIn({ result_text, result_bytes, result_size }: ResultColumns): Result {
  if (result_text !== null || result_bytes !== null) return { result: payloadOf(result_text, result_bytes) };
  return result_size === 1 ? { resultLost: true } : {};
}
