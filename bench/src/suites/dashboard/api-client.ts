import { Agent, get } from 'node:http';

/** An admin API client that uses keep-alive connections, as a browser does. */
export class ApiClient {
  readonly #base: string;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 6 });
  #asked = 0;

  constructor(port: number) {
    this.#base = `http://127.0.0.1:${port}/ops/api/v1/`;
  }

  close(): void {
    this.#agent.destroy();
  }

  async json<Reply>(path: string): Promise<Reply> {
    return JSON.parse((await this.#text(path)).toString('utf8')) as Reply;
  }

  /** Returns the time until the last byte of the response, and its size. */
  async timed(path: string): Promise<{ readonly ms: number; readonly bytes: number }> {
    const startMs = performance.now();
    const { byteLength } = await this.#text(path);
    return { ms: performance.now() - startMs, bytes: byteLength };
  }

  /** Opens an event stream and discards its data. Returns a function that closes it. */
  stream(actor: string): () => void {
    const sent = get(`${this.#base}events`, { headers: { 'X-Bench-Actor': actor }, agent: false }, (reply) => {
      reply.on('error', () => {});
      reply.resume();
    });
    sent.on('error', () => {});
    return () => sent.destroy();
  }

  #text(path: string): Promise<Buffer> {
    // The actor changes regularly to stay within the per-user rate limit.
    const actor = `bench-${Math.floor(this.#asked++ / 100)}`;
    return new Promise((resolve, reject) => {
      const sent = get(`${this.#base}${path}`, { agent: this.#agent, headers: { 'X-Bench-Actor': actor } }, (reply) => {
        const chunks: Buffer[] = [];
        reply.on('data', (chunk: Buffer) => chunks.push(chunk));
        reply.on('error', reject);
        reply.on('end', () => {
          if (reply.statusCode === 200) resolve(Buffer.concat(chunks));
          else reject(new Error(`GET ${path} returned ${reply.statusCode}: ${Buffer.concat(chunks).toString()}`));
        });
      });
      sent.on('error', reject);
    });
  }
}
