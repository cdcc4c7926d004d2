import { type IncomingHttpHeaders, request } from 'node:http';
import { type RunningCommand, startCommand } from '../harness/cli.js';

/** The headers that the dashboard sends with an action. */
const OWN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };

interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** Runs `holdfast dashboard` in this process, with a minimal HTTP client that keeps the session cookie. */
export class ServedDashboard {
  /** The URL that the command printed. */
  readonly address: string;
  readonly #command: RunningCommand;
  #cookie = '';

  private constructor(command: RunningCommand) {
    this.#command = command;
    this.address = command.firstLine;
  }

  /** Resolves once the command has printed its URL. */
  static async start(...words: readonly string[]): Promise<ServedDashboard> {
    return new ServedDashboard(await startCommand(['dashboard', ...words]));
  }

  get err(): string {
    return this.#command.stderr.text;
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

  /** @returns the exit code */
  stop(): Promise<number> {
    return this.#command.stop();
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
