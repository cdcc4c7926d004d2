import { defaultCodec } from '../../codecs/default-codec.js';
import { OperatorError } from '../operator-error.js';

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const INTEGER = /^-?\d+$/;

/**
 * Parses a payload typed into the form. Dates, BigInts and bytes copied from a stored payload keep their types.
 * @throws OperatorError if the text is not JSON, or if parsing would round one of its integers
 */
export function parseTypedPayload(text: string): unknown {
  let value: unknown;
  try {
    value = defaultCodec.decode(text);
  } catch {
    // The parser's message quotes the payload, which must not reach the server's log.
    throw invalid('is not valid JSON. Put keys and strings in straight double quotes');
  }
  for (const [token] of text.matchAll(STRING_OR_NUMBER)) {
    if (INTEGER.test(token) && !Number.isSafeInteger(Number(token))) {
      throw invalid(`has an integer beyond ±${Number.MAX_SAFE_INTEGER}, which would be rounded. Write it as a string`);
    }
  }
  return value;
}

function invalid(problem: string): OperatorError {
  return new OperatorError('INVALID_REQUEST', `payload ${problem}. Nothing was changed.`, 'payload');
}
