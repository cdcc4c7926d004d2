import { request as httpRequest, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';

export interface WireRequest {
  readonly method: string;
  /** The path relative to the API base. It is sent unchanged, whereas `fetch` would normalize it. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  /** Announces one byte more than the body has, and leaves without sending it. */
  readonly hangsUp?: boolean;
}

export interface WireResponse {
  readonly status: number;
  readonly type: string;
  readonly text: string;
}

/** @returns `undefined` if the connection closed without a response */
export function send(port: number, base: string, request: WireRequest): Promise<WireResponse | undefined> {
  const { method, body, hangsUp = false } = request;
  const headers = { ...request.headers, 'content-length': body.length + Number(hangsUp) };
  const sent = httpRequest({ host: '127.0.0.1', port, method, path: `${base}${request.path}`, headers, agent: false });
  return new Promise((resolve) => {
    sent.on('error', () => resolve(undefined));
    sent.on('response', (response) => resolve(read(response).catch(() => undefined)));
    if (hangsUp) sent.write(body, () => sent.destroy());
    else sent.end(body);
  });
}

async function read(response: IncomingMessage): Promise<WireResponse> {
  const head = { status: response.statusCode ?? 0, type: response.headers['content-type'] ?? '' };
  if (!head.type.startsWith('text/event-stream')) return { ...head, text: await text(response) };
  response.destroy();
  return { ...head, text: '' };
}
