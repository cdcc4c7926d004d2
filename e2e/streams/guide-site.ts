import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse, request as send } from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import type { TemporaryStore } from '../dashboard/temporary-store.js';
import type { BuiltGuide } from './build-guide.js';

const PAGE = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
<main><output></output><progress max="10"></progress><p id="state"></p></main>
<script type="module" src="/page.js"></script>`;

/** A web process and a worker, behind a proxy that serves the page, and returns 502 while the web process is down. */
export class GuideSite {
  /** What the processes have printed. */
  output = '';
  readonly #guide: BuiltGuide;
  readonly #store: TemporaryStore;
  readonly #proxy = createServer((request, response) => this.#serve(request, response));
  #web: ChildProcess | undefined;
  #webUrl: string | undefined;
  #worker: ChildProcess | undefined;

  constructor(guide: BuiltGuide, store: TemporaryStore) {
    this.#guide = guide;
    this.#store = store;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#proxy.address() as AddressInfo).port}`;
  }

  async start(): Promise<void> {
    await once(this.#proxy.listen(0, '127.0.0.1'), 'listening');
    // The web process starts first, so that it owns the log, and its restart is also a takeover.
    await this.startWeb();
    await this.startWorker('a');
  }

  async startWeb(): Promise<void> {
    this.#web = this.#fork({});
    this.#webUrl = await this.#firstMessage(this.#web);
  }

  async stopWeb(): Promise<void> {
    this.#webUrl = undefined;
    await end(this.#web, 'SIGTERM');
  }

  /** @param name appears in every word of this worker's answers */
  async startWorker(name: string): Promise<void> {
    this.#worker = this.#fork({ WORKER_NAME: name });
    await this.#firstMessage(this.#worker);
  }

  killWorker(): Promise<void> {
    return end(this.#worker, 'SIGKILL');
  }

  /** Makes the model write another sentence, report an error or end its answer. */
  model(command: 'continue' | 'fail' | 'finish'): void {
    this.#worker?.send(command);
  }

  async stop(): Promise<void> {
    this.#proxy.close().closeAllConnections();
    await Promise.all([end(this.#web, 'SIGKILL'), this.killWorker()]);
  }

  #fork(environment: Readonly<Record<string, string>>): ChildProcess {
    const env = { ...process.env, NO_COLOR: '1', STORE: JSON.stringify(this.#store.location), ...environment };
    const child = fork(this.#guide.main, { env, execArgv: [], silent: true });
    for (const pipe of [child.stdout, child.stderr]) {
      pipe?.on('data', (text) => {
        this.output += text;
      });
    }
    return child;
  }

  #firstMessage(child: ChildProcess): Promise<string> {
    return new Promise((resolve, reject) => {
      child.once('message', resolve);
      child.once('close', () => reject(new Error(`The application did not start:\n${this.output}`)));
    });
  }

  #serve(request: IncomingMessage, response: ServerResponse): void {
    const { url = '', method, headers } = request;
    if (url.startsWith('/?')) return void response.setHeader('content-type', 'text/html').end(PAGE);
    if (url === '/page.js')
      return void response.setHeader('content-type', 'text/javascript').end(this.#guide.pageScript);
    if (this.#webUrl === undefined) return void response.writeHead(502).end('Bad gateway');
    const forwarded = send(this.#webUrl + url, { method, headers, agent: false }, (upstream) => {
      // If the page has already left, `pipeline` fails without closing its source.
      pipeline(upstream, response.writeHead(upstream.statusCode ?? 502, upstream.headers)).catch(() =>
        upstream.destroy(),
      );
    });
    forwarded.on('error', () => response.destroy());
    request.pipe(forwarded);
  }
}

async function end(child: ChildProcess | undefined, signal: NodeJS.Signals): Promise<void> {
  if (child?.kill(signal)) await once(child, 'exit');
}
