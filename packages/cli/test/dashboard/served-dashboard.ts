import type { ChildProcess } from 'node:child_process';
import { type IncomingHttpHeaders, request } from 'node:http';
import { createInterface } from 'node:readline';
import { codeOf, start } from '../harness/child.js';

/** The headers that the dashboard sends with an action. */
const OWN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };

interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** Runs `holdfast dashboard` in a child process, with a minimal HTTP client that keeps the session cookie. */
export class ServedDashboard {
  /** The URL that the command printed. */
  readonly address: string;
  readonly #child: ChildProcess;
  readonly #err: () => string;
  #cookie = '';

  private constructor(child: ChildProcess, address: string, err: () => string) {
    this.#child = child;
    this.address = address;
    this.#err = err;
  }

  /** Resolves once the command has printed its URL. */
  static async start(...words: readonly string[]): Promise<ServedDashboard> {
    const child = start('holdfast', ['dashboard', ...words]);
    let err = '';
    child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
      err += chunk;
    });
    for await (const line of createInterface({ input: child.stdout })) {
      return new ServedDashboard(child, line, () => err);
    }
    throw new Error(`The dashboard exited with code ${await codeOf(child)}: ${err}`);
  }

  get err(): string {
    return this.#err();
  }

  /** Opens the URL and stores the cookie. */
  async enter(): Promise<HttpResponse> {
    const { pathname, search } = new URL(this.address);
    const result = await this.get(`${pathname}${search}`);
    this.#cookie = result.headers['set-cookie']?.[0]?.split(';')[0] ?? '';
    return result;
  }

  get(path: string, headers: Record<string, string> = {}): Promise<HttpResponse> {
    return this.#send('GET', path, headers);
  }

  async json<Body>(path: string): Promise<Body> {
    const { status, text } = await this.get(`/api/v1/${path}`);
    if (status !== 200) throw new Error(`${path} returned ${status}: ${text}`);
    return JSON.parse(text) as Body;
  }

  post(path: string, body: unknown): Promise<HttpResponse> {
    return this.#send('POST', `/api/v1/${path}`, OWN, JSON.stringify(body));
  }

  /** Sends a termination signal. @returns the exit code */
  async stop(signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP' = 'SIGTERM'): Promise<number | null> {
    this.#child.kill(signal);
    return codeOf(this.#child);
  }

  #send(method: string, path: string, headers: Record<string, string>, body?: string): Promise<HttpResponse> {
    const { hostname, port } = new URL(this.address);
    const cookie = this.#cookie === '' ? {} : { Cookie: this.#cookie };
    return new Promise((resolve, reject) => {
      const sent = request({ hostname, port, path, method, headers: { ...cookie, ...headers }, agent: false });
      sent.on('error', reject).on('response', (result) => {
        let text = '';
        result.setEncoding('utf8').on('data', (chunk: string) => {
          text += chunk;
        });
        result.on('end', () => resolve({ status: result.statusCode ?? 0, headers: result.headers, text }));
      });
      sent.end(body);
    });
  }
}
