import type { AckItem } from '@holdfast/contract';
import { payloadBytes } from '@holdfast/contract/rules';
import { payloadColumns, payloadOf } from '../payload-columns.js';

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
