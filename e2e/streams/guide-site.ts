import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse, request as send } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import type { Queue } from '@holdfast/core';
import type { TemporaryStore } from '../dashboard/temporary-store.js';
import type { BuiltGuide } from './build-guide.js';
import { HandlerCalls } from './handler-calls.js';

const PAGE = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
<main></main><script type="module" src="/page.js"></script>`;

type Role = 'express' | 'fastify' | 'worker';
type RemoteQueue = Pick<Queue, 'enqueue' | 'job' | 'runNow' | 'remove' | 'cancel'>;

/** A web process and a worker, behind a proxy that serves the page, and returns 502 while the web process is down. */
export class GuideSite {
  /** What the processes have printed. */
  output = '';
  readonly calls = new HandlerCalls();
  readonly #guide: BuiltGuide;
  readonly #store: TemporaryStore;
  readonly #proxy = createServer((request, response) => this.#serve(request, response));
  readonly #processes = new Map<Role, ChildProcess>();
  readonly #streams = new Set<ServerResponse>();
  #callsUrl = '';
  #webUrl: string | undefined;

  constructor(guide: BuiltGuide, store: TemporaryStore) {
    this.#guide = guide;
    this.#store = store;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#proxy.address() as AddressInfo).port}`;
  }

  /** The number of streams that are open through the proxy, without polls. */
  get openStreams(): number {
    return this.#streams.size;
  }

  async open(): Promise<void> {
    await once(this.#proxy.listen(0, '127.0.0.1'), 'listening');
    this.#callsUrl = await this.calls.listen();
    // The web process starts first, so that it owns the log, and its restart is also a takeover.
    await this.start('express');
    await this.start('worker');
  }

  /** Resolves with the URL of a web process. Only the one on Express is behind the proxy. */
  async start(role: Role): Promise<string> {
    const STORE = JSON.stringify(this.#store.location);
    const env = { ...process.env, NO_COLOR: '1', ROLE: role, STORE, TEST_URL: this.#callsUrl, PAGE_ORIGIN: this.url };
    const child = fork(this.#guide.main, { env, execArgv: [], silent: true });
    this.#processes.set(role, child);
    for (const pipe of [child.stdout, child.stderr]) {
      pipe?.on('data', (text) => {
        this.output += text;
      });
    }
    const url = await new Promise<string>((resolve, reject) => {
      child.once('message', resolve);
      child.once('close', () => reject(new Error(`The application did not start:\n${this.output}`)));
    });
    if (role === 'express') this.#webUrl = url;
    return url;
  }

  async stop(role: Role, signal: NodeJS.Signals): Promise<void> {
    if (role === 'express') this.#webUrl = undefined;
    const child = this.#processes.get(role);
    if (child?.kill(signal)) await once(child, 'exit');
  }

  /** Breaks the open streams, as a failing network does. */
  breakStreams(): void {
    for (const response of this.#streams) response.destroy();
  }

  /** Returns a queue whose methods run in the web process. */
  queue(queue: string): RemoteQueue {
    const call = async (method: string, args: unknown[]) => (await this.#post('queue', { queue, method, args })).result;
    return new Proxy({} as RemoteQueue, {
      get:
        (_, method: string) =>
        (...args: unknown[]) =>
          call(method, args),
    });
  }

  /** Makes the web process reject a token with the status 401. */
  async revoke(token: string): Promise<void> {
    await this.#post('revoke', { token });
  }

  async close(): Promise<void> {
    this.#proxy.close().closeAllConnections();
    await Promise.all(this.#processes.keys().map((role) => this.stop(role, 'SIGKILL')));
    this.calls.close();
  }

  async #post(path: string, body: object): Promise<{ result?: unknown }> {
    const headers = { authorization: 'Bearer test', 'content-type': 'application/json' };
    const response = await fetch(`${this.url}/test/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${JSON.stringify(body)} failed: ${await response.text()}`);
    return response.json();
  }

  #serve(request: IncomingMessage, response: ServerResponse): void {
    const { url = '', method, headers } = request;
    const { pathname, searchParams } = new URL(url, this.url);
    if (pathname === '/') return void response.setHeader('content-type', 'text/html').end(PAGE);
    if (pathname === '/page.js')
      return void response.setHeader('content-type', 'text/javascript').end(this.#guide.pageScript);
    if (this.#webUrl === undefined) return void response.writeHead(502).end('Bad gateway');
    const forwarded = send(this.#webUrl + url, { method, headers, agent: false }, (upstream) => {
      // A failure closes the response, which the listener below handles.
      pipeline(upstream, response.writeHead(upstream.statusCode ?? 502, upstream.headers)).catch(() => {});
    });
    forwarded.on('error', () => response.destroy());
    if (pathname.endsWith('/stream') && !searchParams.has('poll')) this.#streams.add(response);
    response.once('close', () => {
      this.#streams.delete(response);
      forwarded.destroy();
    });
    request.pipe(forwarded);
  }
}
