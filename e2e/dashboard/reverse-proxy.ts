import { once } from 'node:events';
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  type Server,
  type ServerResponse,
  request as send,
} from 'node:http';
import type { AddressInfo } from 'node:net';

export interface ProxyOptions {
  /**
   * The public path of the dashboard. The extra prefix is stripped and sent as X-Forwarded-Prefix. Default: the
   * target's path.
   */
  readonly path?: string;
  /** Added to every response. Names must be lowercase. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** A reverse proxy that can count event streams, drop connections, delay responses, strip a prefix and add headers. */
export class ReverseProxy {
  /** The dashboard's URL through the proxy. */
  readonly url: string;
  /** The `Last-Event-ID` header of each stream request, in order. */
  readonly lastEventIds: (string | undefined)[] = [];
  /** The first chunk of each event stream. */
  readonly firstChunks: string[] = [];
  readonly requestedPaths: string[] = [];
  /** Delays every response. */
  delayMs = 0;
  #streams = 0;
  #disconnected = false;
  readonly #server: Server;
  readonly #target: URL;
  readonly #path: string;
  readonly #headers: Readonly<Record<string, string>>;

  private constructor(server: Server, target: URL, { path, headers = {} }: ProxyOptions) {
    this.#server = server;
    this.#target = target;
    this.#path = path ?? target.pathname;
    this.#headers = headers;
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${this.#path}`;
    server.on('request', (request: IncomingMessage, response: ServerResponse) => this.#forward(request, response));
  }

  static async start(target: string, options: ProxyOptions = {}): Promise<ReverseProxy> {
    const server = createServer();
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return new ReverseProxy(server, new URL(target), options);
  }

  /** The number of open event streams. */
  get streams(): number {
    return this.#streams;
  }

  /** Closes all connections and drops new ones until `reconnect()`. */
  disconnect(): void {
    this.#disconnected = true;
    this.#server.closeAllConnections();
  }

  reconnect(): void {
    this.#disconnected = false;
  }

  async stop(): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#server.close();
    this.#server.closeAllConnections();
    await closed;
  }

  #forward(request: IncomingMessage, response: ServerResponse): void {
    const { url = '/', method, headers } = request;
    this.requestedPaths.push(url);
    if (this.#disconnected || !url.startsWith(this.#path)) return void request.socket.destroy();
    const isStream = /\/v1\/events(\?|$)/.test(url);
    if (isStream) this.#trackStream(headers, response);
    const path = this.#target.pathname + url.slice(this.#path.length);
    const { hostname, port } = this.#target;
    const upstreamRequest = send(
      { hostname, port, path, method, headers: this.#requestHeaders(headers) },
      (upstream) => {
        if (isStream) upstream.once('data', (chunk: Buffer) => this.firstChunks.push(String(chunk)));
        setTimeout(() => {
          response.writeHead(upstream.statusCode ?? 502, this.#responseHeaders(upstream));
          upstream.pipe(response);
        }, this.delayMs);
      },
    );
    upstreamRequest.on('error', () => response.destroy());
    response.on('close', () => upstreamRequest.destroy());
    request.pipe(upstreamRequest);
  }

  #trackStream(headers: IncomingHttpHeaders, response: ServerResponse): void {
    this.#streams += 1;
    const last = headers['last-event-id'];
    this.lastEventIds.push(Array.isArray(last) ? last[0] : last);
    response.on('close', () => {
      this.#streams -= 1;
    });
  }

  /** Adds X-Forwarded-Prefix if a prefix was stripped. */
  #requestHeaders(headers: IncomingHttpHeaders): OutgoingHttpHeaders {
    if (this.#path === this.#target.pathname) return headers;
    const prefix = this.#path.slice(0, this.#path.length - this.#target.pathname.length);
    return { ...headers, 'x-forwarded-prefix': prefix };
  }

  /** Appends to existing headers instead of replacing them, so that the browser enforces both security policies. */
  #responseHeaders({ headers }: IncomingMessage): OutgoingHttpHeaders {
    const added = Object.entries(this.#headers).map(([name, value]) => {
      const existing = headers[name];
      return [name, typeof existing === 'string' ? [existing, value] : value] as const;
    });
    return { ...headers, ...Object.fromEntries(added) };
  }
}
