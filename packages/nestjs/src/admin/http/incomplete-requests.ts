import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { type BeforeApplicationShutdown, Injectable, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';

const PATIENCE_MS = 1000;

/**
 * A server that closes waits for its requests, and times none out any more: one body that never comes would keep the store open until the
 * process is killed. No guard sees a request before its body is there, so those of this API are known by their header.
 */
@Injectable()
export class IncompleteRequests implements OnModuleInit, BeforeApplicationShutdown {
  readonly #host: HttpAdapterHost;
  readonly #open = new Set<IncomingMessage>();
  #isEnding = false;

  constructor(host: HttpAdapterHost) {
    this.#host = host;
  }

  onModuleInit(): void {
    // An application context has no server.
    const server: Server | undefined = this.#host.httpAdapter?.getHttpServer();
    server?.on('request', (request, response) => this.#watch(request, response));
  }

  beforeApplicationShutdown(): void {
    this.#isEnding = true;
    for (const request of this.#open) destroyIfIncomplete(request);
  }

  #watch(request: IncomingMessage, response: ServerResponse): void {
    if (request.headers['x-holdfast-request'] === undefined) return;
    this.#open.add(request);
    response.once('close', () => this.#open.delete(request));
    if (this.#isEnding) destroyIfIncomplete(request);
  }
}

/** One that is whole may have begun its act, and is answered. */
function destroyIfIncomplete(request: IncomingMessage): void {
  setTimeout(() => request.complete || request.destroy(), PATIENCE_MS).unref();
}
