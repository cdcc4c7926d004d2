import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { realTime } from '@holdfast/contract/internal';
import { type BeforeApplicationShutdown, Injectable, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';

const BODY_TIMEOUT_MS = 1000;

/**
 * Destroys requests with an incomplete body at shutdown. A closing server waits for open requests and stops timing them
 * out, so one stalled upload would keep the store open until the process is killed. Guards only run after the body has
 * arrived, so admin requests are recognized by their `X-Holdfast-Request` header.
 */
@Injectable()
export class IncompleteRequests implements OnModuleInit, BeforeApplicationShutdown {
  readonly #host: HttpAdapterHost;
  readonly #open = new Set<IncomingMessage>();
  #isShuttingDown = false;

  constructor(host: HttpAdapterHost) {
    this.#host = host;
  }

  onModuleInit(): void {
    // A standalone application context has no HTTP server.
    const server: Server | undefined = this.#host.httpAdapter?.getHttpServer();
    server?.on('request', (request, response) => this.#watch(request, response));
  }

  beforeApplicationShutdown(): void {
    this.#isShuttingDown = true;
    for (const request of this.#open) destroyIfIncomplete(request);
  }

  #watch(request: IncomingMessage, response: ServerResponse): void {
    if (request.headers['x-holdfast-request'] === undefined) return;
    this.#open.add(request);
    response.once('close', () => this.#open.delete(request));
    if (this.#isShuttingDown) destroyIfIncomplete(request);
  }
}

/** A complete request is left alone, because its action may have started. */
function destroyIfIncomplete(request: IncomingMessage): void {
  realTime.setTimeout(() => request.complete || request.destroy(), BODY_TIMEOUT_MS).unref();
}
