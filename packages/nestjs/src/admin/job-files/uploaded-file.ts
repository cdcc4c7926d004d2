import type { IncomingMessage } from 'node:http';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiError } from '../http/api-error.js';

/** A custom media type, so that the application's body parsers and their size limits do not apply to the upload. */
export const UPLOAD_TYPE = 'application/vnd.holdfast.jsonl';
const UPLOAD_BYTES_MAX = 32 * 1024 * 1024;

interface FastifyLike {
  hasContentTypeParser(type: string): boolean;
  addContentTypeParser(type: string, parser: () => Promise<undefined>): void;
}

/** Fastify rejects a type that has no parser. This one reads nothing, so the guards run before the upload is read. */
@Injectable()
export class UploadParser implements OnModuleInit {
  readonly #host: HttpAdapterHost;

  constructor(host: HttpAdapterHost) {
    this.#host = host;
  }

  onModuleInit(): void {
    const adapter = this.#host.httpAdapter;
    if (adapter?.getType() !== 'fastify') return;
    const fastify = adapter.getInstance<FastifyLike>();
    if (!fastify.hasContentTypeParser(UPLOAD_TYPE)) fastify.addContentTypeParser(UPLOAD_TYPE, async () => undefined);
  }
}

export function isUpload(contentType = ''): boolean {
  return contentType.split(';')[0]?.trim().toLowerCase() === UPLOAD_TYPE;
}

/** Reads the body of a request into memory. @throws ApiError */
export async function readUpload(request: AdminRequest): Promise<Uint8Array[]> {
  if (!isUpload(request.headers['content-type'])) {
    throw new ApiError(415, 'INVALID_REQUEST', `Send the file as the body, with Content-Type: ${UPLOAD_TYPE}.`);
  }
  // The application's raw body parser has already read the upload.
  if (request.body instanceof Uint8Array) return [request.body];
  if (Number(request.headers['content-length']) > UPLOAD_BYTES_MAX) throw tooLarge();
  const given = request as AdminRequest & IncomingMessage & { raw?: IncomingMessage };
  const stream = given.raw ?? given;
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of stream.iterator({ destroyOnReturn: false })) {
    bytes += chunk.length;
    if (bytes > UPLOAD_BYTES_MAX) throw tooLarge();
    chunks.push(chunk);
  }
  return chunks;
}

function tooLarge(): ApiError {
  const detail = 'The file is larger than 32 MiB. Split it, or use "holdfast import". Nothing was imported.';
  return new ApiError(413, 'BODY_TOO_LARGE', detail);
}
