import type { Server, ServerResponse } from 'node:http';
import { Duplex } from 'node:stream';
import { realTime } from '@holdfast/contract/internal';
import { Injectable, type OnApplicationShutdown, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';

const GRACE_MS = 1000;

/**
 * Disconnects, at shutdown, the clients that do not finish sending a request or reading a response. A closing server
 * waits for them without a timeout, so one stalled transfer would keep the store open until the process is killed.
 */
@Injectable()
export class StalledClients implements OnModuleInit, OnModuleDestroy, OnApplicationShutdown {
  readonly #host: HttpAdapterHost;
  /** The latest admin response of each connection. */
  readonly #responses = new Map<Duplex, ServerResponse>();
  readonly #overdue = new WeakSet<ServerResponse>();
  #timer: NodeJS.Timeout | undefined;

  constructor(host: HttpAdapterHost) {
    this.#host = host;
  }

  onModuleInit(): void {
    // A standalone application context has no HTTP server.
    const server: Server | undefined = this.#host.httpAdapter?.getHttpServer();
    // The guard calls `watch` only after the body has arrived, so a request with a body is recognized by its header.
    server?.on('request', ({ headers }, response) => {
      if (headers['x-holdfast-request'] !== undefined) this.watch(response);
    });
  }

  watch(response: ServerResponse): void {
    const { socket } = response.req;
    // A simulated request, such as one from Fastify's `inject`, has no connection.
    if (!(socket instanceof Duplex) || socket.destroyed) return;
    if (!this.#responses.has(socket)) socket.once('close', () => this.#responses.delete(socket));
    this.#responses.set(socket, response);
  }

  onModuleDestroy(): void {
    this.#check();
    this.#timer ??= realTime.setInterval(() => this.#check(), GRACE_MS).unref();
  }

  onApplicationShutdown(): void {
    realTime.clearInterval(this.#timer);
  }

  /** A request that waits for its handler is left alone, because its action may have started. */
  #check(): void {
    for (const [socket, response] of this.#responses) {
      const waitsForClient = !response.req.complete || (response.headersSent && !response.writableFinished);
      if (!waitsForClient) this.#overdue.delete(response);
      else if (this.#overdue.has(response)) socket.destroy();
      else this.#overdue.add(response);
    }
  }
}
