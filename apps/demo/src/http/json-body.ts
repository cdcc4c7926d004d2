import { type IncomingMessage, type ServerResponse } from 'node:http';
import { PayloadTooLargeException } from '@nestjs/common';
import { type NestExpressApplication } from '@nestjs/platform-express';
import { InvalidInputError } from './invalid-input.error.js';

/** Far more than an order needs, so that validation can still name an oversized field. Larger bodies get a 413. */
const BODY_BYTES_MAX = 4 * 1024 * 1024;

/** Parses JSON bodies and reports parse errors as validation errors. Call it before `app.init()`. */
export function readJsonBodies(app: NestExpressApplication): void {
  // Non-strict mode lets `null` and `"rope"` reach the schema, which gives a better error message.
  app.useBodyParser('json', { limit: BODY_BYTES_MAX, strict: false });
  app.use(handleParserError);
}

/** Express recognizes an error handler by its four parameters. */
function handleParserError(
  error: unknown,
  _request: IncomingMessage,
  _response: ServerResponse,
  next: (error: unknown) => void,
): void {
  next(isParserError(error) ? toHttpError(error) : error);
}

/** `type` is missing if the error came from a lower layer, such as decompression. */
interface ParserError extends Error {
  readonly type?: string;
  readonly status: number;
}

function isParserError(error: unknown): error is ParserError {
  return error instanceof Error && 'status' in error && typeof error.status === 'number';
}

function toHttpError(error: ParserError): Error {
  if (error.status === 413) {
    const limit = `${BODY_BYTES_MAX / 1024 / 1024} MB`;
    return new PayloadTooLargeException(`The request body exceeds the limit of ${limit}. Nothing was stored.`);
  }
  const problem =
    error.type === 'entity.parse.failed' ? `must be valid JSON: ${error.message}` : `is unreadable: ${error.message}`;
  return new InvalidInputError([{ field: 'body', problem }]);
}
