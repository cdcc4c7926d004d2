import { createHmac, hash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Clock } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/internal';
import { isLoopback, type SqsOptions } from '../../gateway-options.js';
import { SqsError } from '../sqs-error.js';

const ALGORITHM = 'AWS4-HMAC-SHA256';
const AUTHORIZATION = new RegExp(
  String.raw`^${ALGORITHM} Credential=([^,]+)/(\d{8}/[^/,]*/sqs/aws4_request), *` +
    String.raw`SignedHeaders=([\w;.-]{1,1000}), *Signature=([\da-f]{64})$`,
);
const TIMESTAMP = /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/;
const HOST = /^(?:\[([\da-f:.]{2,45})\]|([\w.-]{1,255}))(?::\d{1,5})?$/i;
const SKEW_MS_MAX = 15 * 60_000;

type Credentials = NonNullable<SqsOptions['credentials']>;
type BodyCheck = (body: Buffer) => void;

/** Keeps web pages out, and verifies AWS Signature Version 4 if there are credentials. */
export class Access {
  readonly #credentials: Credentials | undefined;
  readonly #clock: Clock;
  #acceptedHost: string | undefined;
  #signing: { readonly scope: string; readonly key: Buffer } | undefined;

  constructor(credentials: Credentials | undefined, clock: Clock) {
    // A secret that was read from a file usually ends in a newline.
    this.#credentials = credentials && {
      accessKeyId: credentials.accessKeyId.trim(),
      secretAccessKey: credentials.secretAccessKey.trim(),
    };
    this.#clock = clock;
  }

  /**
   * Checks all that it can before the body is buffered, and returns the check that remains.
   * @throws SqsError
   */
  checkHeaders(request: IncomingMessage): BodyCheck | undefined {
    const { origin, host = '' } = request.headers;
    if (origin !== undefined) throw new SqsError('AccessDenied', 'Requests with an Origin header are not allowed.');
    if (host !== this.#acceptedHost) this.#checkHost(host);
    return this.#credentials && this.#checkAuthorization(request, this.#credentials);
  }

  /** A web page can point its own domain at a loopback address, but cannot change the `Host` header. */
  #checkHost(host: string): void {
    const [, ipv6, name = ipv6] = HOST.exec(host) ?? [];
    if (name === undefined || !(this.#credentials || isLoopback(name))) {
      const remedy = 'Connect to a loopback address, or give the gateway credentials.';
      throw new SqsError('AccessDenied', `The host ${describedValue(host)} is not allowed. ${remedy}`);
    }
    this.#acceptedHost = host;
  }

  #checkAuthorization(request: IncomingMessage, { accessKeyId, secretAccessKey }: Credentials): BodyCheck {
    const [, keyId, scope = '', signed = '', signature = ''] =
      AUTHORIZATION.exec(request.headers.authorization ?? '') ?? [];
    const names = [...new Set(signed.split(';'))];
    const timestamp = String(request.headers['x-amz-date']);
    const isDated = TIMESTAMP.test(timestamp) && scope.startsWith(timestamp.slice(0, 8));
    // With an unsigned target, a captured ReceiveMessage could be replayed as DeleteQueue.
    if (!isDated || !names.includes('host') || !names.includes('x-amz-target')) {
      const message = 'Sign the request for sqs with Signature Version 4, including Host, X-Amz-Date and X-Amz-Target.';
      throw new SqsError('IncompleteSignature', message);
    }
    if (keyId !== accessKeyId)
      throw new SqsError('InvalidClientTokenId', `Unknown access key ${describedValue(keyId)}.`);
    const skewMs = Math.abs(this.#clock.now() - Date.parse(timestamp.replace(TIMESTAMP, '$1-$2-$3T$4:$5:$6Z')));
    if (Number.isNaN(skewMs) || skewMs > SKEW_MS_MAX) {
      throw new SqsError(
        'RequestExpired',
        `${timestamp} is more than 15 minutes from the gateway's time. Check the clocks.`,
      );
    }
    return (body) => {
      const text = [ALGORITHM, timestamp, scope, hash('sha256', canonicalRequest(request, names, body))].join('\n');
      if (timingSafeEqual(hmac(this.#keyFor(scope, secretAccessKey), text), Buffer.from(signature, 'hex'))) return;
      const message = 'The signature does not match. Check the secret key, and that no proxy changes the Host header.';
      throw new SqsError('SignatureDoesNotMatch', message);
    };
  }

  #keyFor(scope: string, secret: string): Buffer {
    if (this.#signing?.scope !== scope) {
      this.#signing = { scope, key: scope.split('/').reduce(hmac, Buffer.from(`AWS4${secret}`)) };
    }
    return this.#signing.key;
  }
}

/** The JSON protocol has no query string, so a request with one never matches. */
function canonicalRequest(
  { method, url = '/', headersDistinct }: IncomingMessage,
  names: string[],
  body: Buffer,
): string {
  const path = url.replace(/[^\w.~/-]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);
  const headers = names.map((name) => `${name}:${String(headersDistinct[name] ?? '').replace(/\s+/g, ' ')}\n`);
  return [method, path, '', headers.join(''), names.join(';'), hash('sha256', body)].join('\n');
}

function hmac(key: Buffer, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest();
}
