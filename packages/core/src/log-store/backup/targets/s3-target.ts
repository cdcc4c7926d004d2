import type { Clock } from '@holdfast/contract';
import type { Bucket } from '../backup-address.js';
import { elementText, isTransient, S3Client, type S3Request, type S3Response } from './s3-client.js';
import { type ListedObject, type StoredObject, type Target, UnreachableError } from './target.js';

/** Objects in these storage classes cannot be read until they have been retrieved, which can take hours. */
const ARCHIVE_CLASSES = ['GLACIER', 'DEEP_ARCHIVE'];
const HTTP_DATE_PRECISION_MS = 1000;

/** A bucket of any S3-compatible provider. It finds out from the responses how the provider differs from Amazon. */
export class S3Target implements Target {
  readonly #name: string;
  readonly #bucket: Bucket;
  readonly #client: S3Client;
  /** Whichever of the bucket's URLs the server accepts, once that is known. */
  #url: string | undefined;
  /** R2 requires a quoted ETag in a condition, Spaces and Ceph an unquoted one, and B2 supports no conditions. */
  #conditions: 'quoted' | 'unquoted' | 'unsupported' = 'quoted';

  constructor(name: string, bucket: Bucket, clock: Clock) {
    this.#name = name;
    this.#bucket = bucket;
    this.#client = new S3Client(name, bucket, clock);
    this.#url = bucket.virtualHostedUrl === undefined ? bucket.url : undefined;
  }

  async get(name: string): Promise<StoredObject | undefined> {
    const response = await this.#sendForObject('GET', name);
    return response && { bytes: response.bytes, version: versionOf(response) };
  }

  async ageMs(name: string): Promise<number> {
    const { date = '', 'last-modified': modified = '' } = (await this.#sendForObject('GET', name))?.headers ?? {};
    return Math.max(0, Date.parse(date) - Date.parse(modified) - HTTP_DATE_PRECISION_MS || 0);
  }

  async put(name: string, body: Uint8Array, ifVersion?: string | null): Promise<string | undefined> {
    const send = (headers = {}): Promise<S3Response> =>
      this.#send({ method: 'PUT', path: this.#pathOf(name), body, headers });
    if (ifVersion === undefined || this.#conditions === 'unsupported') return versionOf(this.#checked(await send()));
    let isQuoted = this.#conditions === 'quoted';
    let response = await send(conditionFor(ifVersion, isQuoted));
    // Drop the quotes only if the condition was true. A server that requires them might ignore it without them.
    if (response.status === 412 && isQuoted && (await this.get(name))?.version === ifVersion) {
      isQuoted = false;
      response = await send(conditionFor(ifVersion, isQuoted));
    }
    if (response.status === 412 || response.code === 'NoSuchKey') return undefined;
    if (response.status === 501 || response.code === 'NotImplemented') {
      this.#conditions = 'unsupported';
      return this.put(name, body);
    }
    this.#checked(response);
    if (!isQuoted) this.#conditions = 'unquoted';
    return versionOf(response);
  }

  async list(folder: string): Promise<ListedObject[]> {
    const first = this.#listingPath(folder);
    const objects: ListedObject[] = [];
    for (let path = first; ;) {
      const xml = textOf(this.#checked(await this.#send({ method: 'GET', path })));
      for (const entry of xml.split('<Contents>').slice(1)) {
        const isArchived = ARCHIVE_CLASSES.includes(elementText(entry, 'StorageClass'));
        const name = elementText(entry, 'Key').slice(this.#bucket.prefix.length);
        objects.push({ name, isReadable: !isArchived && elementText(entry, 'Size') !== '0' });
      }
      const token = elementText(xml, 'NextContinuationToken');
      if (token === '') return objects;
      path = `${first}&continuation-token=${encodeURIComponent(token)}`;
    }
  }

  async delete(name: string): Promise<void> {
    await this.#sendForObject('DELETE', name);
  }

  /** Returns `undefined` if the object does not exist. */
  async #sendForObject(method: string, name: string): Promise<S3Response | undefined> {
    const response = await this.#send({ method, path: this.#pathOf(name) });
    return response.code === 'NoSuchKey' ? undefined : this.#checked(response);
  }

  async #send(request: S3Request): Promise<S3Response> {
    this.#url ??= await this.#findUrl();
    return this.#client.send(this.#url, request);
  }

  /** Some servers expect the bucket's name in the path, and others in the host name. Only the right one lists it. */
  async #findUrl(): Promise<string> {
    const { url, virtualHostedUrl = url } = this.#bucket;
    const probe = { method: 'GET', path: `${this.#listingPath('points')}&max-keys=1` };
    const first = await this.#client.send(url, probe);
    if (first.status < 300) return url;
    const second = await this.#client.send(virtualHostedUrl, probe).catch(() => first);
    // A server that ignores the host name responds with a list of buckets instead.
    if (textOf(second).includes('<ListBucketResult')) return virtualHostedUrl;
    // NoSuchKey means that the server took the bucket's name for a key, so the second response has the real error.
    throw this.#errorOf(first.code === 'NoSuchKey' ? second : first);
  }

  #pathOf(name: string): string {
    return `${this.#bucket.prefix}${name}`.split('/').map(encodeURIComponent).join('/');
  }

  #listingPath(folder: string): string {
    return `?list-type=2&delimiter=%2F&prefix=${encodeURIComponent(`${this.#bucket.prefix}${folder}/`)}`;
  }

  #checked(response: S3Response): S3Response {
    if (response.status < 300) return response;
    throw this.#errorOf(response);
  }

  #errorOf(response: S3Response): UnreachableError {
    const { host, status, code } = response;
    const problem = `${host} responded with ${`${status} ${code}`.trim()}. ${this.#remedyFor(response)}`;
    return new UnreachableError(this.#name, problem, !isTransient(response));
  }

  #remedyFor(response: S3Response): string {
    const { status, code } = response;
    if (isTransient(response)) return "Check the provider's status.";
    if (code === 'NoSuchBucket') return 'Create the bucket, or correct its name.';
    if (code === 'RequestTimeTooSkewed') return "Correct this machine's clock.";
    if (code === 'InvalidObjectState')
      return "Retrieve the backup's objects from archive storage, and exclude them from the bucket's lifecycle rules.";
    if (status === 401 || status === 403 || code.includes('Token'))
      return `Set ${this.#bucket.credentialsSource} to a key that can list, read, write and delete objects there.`;
    return 'Check the parameters region and endpoint.';
  }
}

function conditionFor(version: string | null, isQuoted: boolean): Record<string, string> {
  if (version === null) return { 'if-none-match': '*' };
  return { 'if-match': isQuoted ? version : version.replaceAll('"', '') };
}

function versionOf({ headers }: S3Response): string {
  return headers.etag ?? '';
}

function textOf({ bytes }: S3Response): string {
  return new TextDecoder().decode(bytes);
}
