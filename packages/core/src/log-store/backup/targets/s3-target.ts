import { hash } from 'node:crypto';
import type { Clock, TimerHandle } from '@holdfast/contract';
import { AwsV4Signer } from 'aws4fetch';
import { pause } from '../../../runtime/delays.js';
import { codeOf } from '../../log/disk/system-error.js';
import type { Bucket } from '../backup-options.js';
import { type StoredObject, type Target, UnreachableError } from './target.js';

interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
}

interface S3Request {
  readonly method: string;
  readonly path: string;
  readonly body?: Uint8Array;
  readonly headers?: Record<string, string>;
}

interface S3Response extends StoredObject {
  readonly status: number;
  /** The error code. Its message is never shown, because it can quote credentials. */
  readonly code: string;
}

/** They add up to more than a second, because R2 accepts one write per second to a key. */
const RETRY_PAUSES_MS = [50, 200, 1000, 2000];
const TIMEOUT_MS = 10_000;
/** A transfer gets more time for its size, as long as it reaches this speed. */
const BYTES_PER_MS_MIN = 20;
const PROVIDER = '@aws-sdk/credential-provider-node';
const SET_KEYS = 'Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY';
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

export class S3Target implements Target {
  readonly #name: string;
  readonly #bucket: Bucket;
  readonly #clock: Clock;
  #provider: (() => Promise<Credentials>) | undefined;
  /** Some providers, such as Backblaze B2, reject conditional writes. */
  #hasConditions = true;

  constructor(name: string, bucket: Bucket, clock: Clock) {
    this.#name = name;
    this.#bucket = bucket;
    this.#clock = clock;
  }

  async get(name: string): Promise<StoredObject | undefined> {
    const response = await this.#send({ method: 'GET', path: this.#pathOf(name) });
    return response.code === 'NoSuchKey' ? undefined : this.#checked(response);
  }

  async put(name: string, body: Uint8Array, ifVersion?: string | null): Promise<string | undefined> {
    const request = { method: 'PUT', path: this.#pathOf(name), body };
    if (ifVersion !== undefined && this.#hasConditions) {
      const headers = ifVersion === null ? { 'if-none-match': '*' } : { 'if-match': ifVersion };
      const response = await this.#send({ ...request, headers });
      if (response.status === 412 || response.code === 'NoSuchKey') return undefined;
      if (response.status !== 501 && response.code !== 'NotImplemented') return this.#checked(response).version;
      this.#hasConditions = false;
    }
    return this.#checked(await this.#send(request)).version;
  }

  async list(folder: string): Promise<string[]> {
    const { prefix } = this.#bucket;
    const first = `?list-type=2&delimiter=%2F&prefix=${encodeURIComponent(`${prefix}${folder}/`)}`;
    const names: string[] = [];
    for (let path = first; ; ) {
      const { bytes } = this.#checked(await this.#send({ method: 'GET', path }));
      names.push(...elements(bytes, 'Key').map((key) => key.slice(prefix.length)));
      const [token] = elements(bytes, 'NextContinuationToken');
      if (!token) return names;
      path = `${first}&continuation-token=${encodeURIComponent(token)}`;
    }
  }

  async delete(name: string): Promise<void> {
    const response = await this.#send({ method: 'DELETE', path: this.#pathOf(name) });
    if (response.code !== 'NoSuchKey') this.#checked(response);
  }

  #pathOf(name: string): string {
    return `${this.#bucket.prefix}${name}`.split('/').map(encodeURIComponent).join('/');
  }

  #checked(response: S3Response): S3Response {
    const { status, code } = response;
    if (status < 300) return response;
    const problem = `the server responded with ${`${status} ${code}`.trim()}. ${remedyFor(response)}`;
    throw new UnreachableError(this.#name, problem, !isTransient(response));
  }

  async #send(request: S3Request): Promise<S3Response> {
    const credentials = await this.#credentials();
    for (const pauseMs of RETRY_PAUSES_MS) {
      const response = await this.#sendOnce(request, credentials).catch(() => undefined);
      if (response !== undefined && !isTransient(response)) return response;
      await pause(this.#clock, pauseMs);
    }
    return this.#sendOnce(request, credentials).catch((error: Error) => {
      // An error's message can quote a header.
      const cause = error.name === 'AbortError' ? 'no response in time' : codeOf(error.cause) || error.name;
      throw new UnreachableError(
        this.#name,
        `the request failed (${cause}). Check the endpoint and the network.`,
        false,
      );
    });
  }

  async #sendOnce(
    { method, path, body, headers }: S3Request,
    { accessKeyId, secretAccessKey, sessionToken = '' }: Credentials,
  ): Promise<S3Response> {
    const { url, region } = this.#bucket;
    const signed = await new AwsV4Signer({
      ...{ accessKeyId, secretAccessKey, sessionToken, region, service: 's3', method, url: url + path },
      headers: { ...headers, 'x-amz-content-sha256': hash('sha256', body ?? '') },
    }).sign();
    // A compressed response has a weak ETag, which no condition matches.
    signed.headers.set('accept-encoding', 'identity');
    const abort = new AbortController();
    const limitFor = (bytes: number): TimerHandle =>
      this.#clock.setTimer(TIMEOUT_MS + bytes / BYTES_PER_MS_MIN, () => abort.abort());
    let timer = limitFor(body?.length ?? 0);
    try {
      const response = await fetch(signed.url, {
        method,
        headers: signed.headers,
        body: body ?? null,
        redirect: 'manual',
        signal: abort.signal,
      });
      this.#clock.clearTimer(timer);
      timer = limitFor(Number(response.headers.get('content-length')));
      const bytes = new Uint8Array(await response.arrayBuffer());
      const [code = ''] = response.ok ? [] : elements(bytes, 'Code');
      return { status: response.status, code, bytes, version: response.headers.get('etag') ?? '' };
    } finally {
      this.#clock.clearTimer(timer);
    }
  }

  async #credentials(): Promise<Credentials> {
    const [accessKeyId, secretAccessKey, sessionToken] = ['ACCESS_KEY_ID', 'SECRET_ACCESS_KEY', 'SESSION_TOKEN'].map(
      (name) => process.env[`AWS_${name}`]?.trim(),
    );
    if (accessKeyId && secretAccessKey) return { accessKeyId, secretAccessKey, sessionToken };
    try {
      this.#provider ??= (await import('@aws-sdk/credential-provider-node')).defaultProvider();
      return await this.#provider();
    } catch {
      const alternative = this.#provider
        ? "check the machine's role or profile"
        : `install ${PROVIDER} to use a role or a profile`;
      throw new UnreachableError(this.#name, `there are no credentials. ${SET_KEYS}, or ${alternative}.`, true);
    }
  }
}

/** S3 responds with 409 when conditional writes overlap, and with 400 when an upload stalls. */
function isTransient({ status, code }: S3Response): boolean {
  return [408, 409, 429].includes(status) || (status >= 500 && status !== 501) || code === 'RequestTimeout';
}

function remedyFor(response: S3Response): string {
  const { status, code } = response;
  if (isTransient(response)) return "Check the provider's status.";
  if (code === 'NoSuchBucket') return 'Create the bucket, or correct its name.';
  if (code === 'RequestTimeTooSkewed') return "Correct this machine's clock.";
  if (status === 401 || status === 403 || code.includes('Token'))
    return `${SET_KEYS} to a key that can list, read, write and delete objects there.`;
  return 'Check the parameters region and endpoint.';
}

/** Returns the text of each XML element with this name. */
function elements(xml: Uint8Array, name: string): string[] {
  const matches = new TextDecoder().decode(xml).matchAll(new RegExp(`<${name}>([^<]*)<`, 'g'));
  return [...matches].map(([, text = '']) =>
    text.replace(/&#?(\w+);/g, (_, entity: string) => ENTITIES[entity] ?? String.fromCodePoint(Number(`0${entity}`))),
  );
}
