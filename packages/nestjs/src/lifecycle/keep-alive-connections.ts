import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Server, Socket } from 'node:net';
import { Injectable, type OnApplicationShutdown, type OnModuleDestroy } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';

/** Reports responses that began before the subscription too, so requests cost nothing until the shutdown. */
const RESPONSE_SENT = 'http.server.response.finish';

/**
 * Once the HTTP server has stopped listening, closes each connection as soon as its response is sent. Node closes only
 * those that are idle at that moment. Over any other, a browser could poll the dashboard or reconnect to a stream of
 * `queue.watch` for ever, and the server would wait for it.
 */
@Injectable()
export class KeepAliveConnections implements OnModuleDestroy, OnApplicationShutdown {
  readonly #host: HttpAdapterHost;

  constructor(host: HttpAdapterHost) {
    this.#host = host;
  }

  onModuleDestroy(): void {
    subscribe(RESPONSE_SENT, this.#onResponseSent);
  }

  onApplicationShutdown(): void {
    unsubscribe(RESPONSE_SENT, this.#onResponseSent);
  }

  readonly #onResponseSent = (message: unknown): void => {
    const { server, socket } = message as { server: Server; socket: Socket };
    if (server === this.#host.httpAdapter?.getHttpServer() && !server.listening) socket.end(() => socket.destroy());
  };
}
