import { BlockList, isIP } from 'node:net';
import { InvalidArgumentError } from '@holdfast/contract';
import {
  checkBoolean,
  checkInteger,
  checkOptions,
  checkText,
  describedValue,
  isInternalQueue,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import type { JobDefaults } from '@holdfast/core';
import { checkQueue } from '@holdfast/core/internal';

/** The options of a gateway. Set `sqs`, `beanstalk` or both. See docs/guides/gateways.md. */
export interface GatewayOptions {
  /**
   * Maps the name of each queue that clients may use to its options. To allow all queues, use `'*'` as the whole value
   * or as a key. Clients address a queue by its `queueName`, if it has one.
   *
   * The options under the key `'*'` apply to the queues that are not listed. Holdfast's own queues are never allowed.
   */
  readonly queues: '*' | Readonly<Record<string, GatewayQueueOptions>>;
  /** Opens a port for SQS clients. See docs/reference/gateways.md#sqs. */
  readonly sqs?: SqsOptions | undefined;
  /** Opens a port for beanstalkd clients. See docs/reference/gateways.md#beanstalkd. */
  readonly beanstalk?: BeanstalkOptions | undefined;
  /**
   * The address to listen on. See docs/guides/gateways.md#access.
   *
   * Unless it is a loopback address, SQS requires `credentials`, and beanstalkd requires `allowUnauthenticated`.
   * @defaultValue `'127.0.0.1'`
   * @range At most 255 bytes
   */
  readonly host?: string | undefined;
}

export interface SqsOptions {
  /**
   * The port for SQS clients. With 0, the gateway picks a free port.
   * @range 0 to 65,535
   */
  readonly port: number;
  /**
   * The `accessKeyId` and `secretAccessKey` with which clients must sign their requests. They are required unless
   * `host` is a loopback address.
   * @defaultValue None
   */
  readonly credentials?: { readonly accessKeyId: string; readonly secretAccessKey: string } | undefined;
}

export interface BeanstalkOptions {
  /**
   * The port for beanstalkd clients. With 0, the gateway picks a free port.
   * @range 0 to 65,535
   */
  readonly port: number;
  /**
   * Confirms that anyone who can reach the port may read and delete jobs. The protocol has no authentication, so this
   * is required unless `host` is a loopback address.
   * @defaultValue `false`
   */
  readonly allowUnauthenticated?: boolean | undefined;
}

export interface GatewayQueueOptions {
  /**
   * The job name of messages that have none.
   *
   * A message gets a name from its envelope, or from the SQS attribute `holdfast.name`.
   * @defaultValue `'message'`
   * @range 1 to 100 bytes
   */
  readonly name?: string;
  /**
   * Makes each message body `{"name":…,"payload":…}`, in both directions. Other bodies are rejected.
   *
   * Use it to exchange job names with beanstalkd clients, whose messages have no attributes.
   * @defaultValue `false`
   */
  readonly envelope?: boolean;
  /**
   * The names of the jobs that clients receive. Clients can still send jobs with any name.
   *
   * Clients receive a listed name even if your application handles it too. The array must not be empty.
   * @defaultValue The names that none of your processors or workers handles
   */
  readonly names?: readonly string[];
  /**
   * How long an SQS client has to process a message before it is delivered again. A timeout that a client sets, on the
   * queue or in a request, takes precedence.
   *
   * The value is rounded up to whole seconds. At startup, the gateway logs a warning about each listed queue that has
   * neither this option nor a `VisibilityTimeout` attribute.
   * @defaultValue 30 s
   * @range 1 s to 12 h
   */
  readonly visibilityTimeoutMs?: number;
  /**
   * Default job options for the messages that clients send. They override the queue's own `defaults` one by one.
   *
   * Clients have unlimited attempts, unless `maxAttempts` is set here or in the application's defaults.
   */
  readonly defaults?: JobDefaults;
}

export const DEFAULT_HOST = '127.0.0.1';
const HOST_BYTES_MAX = 255;
const VISIBILITY_MS_MAX = 12 * 3_600_000;

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

export function isLoopback(host: string): boolean {
  return isIP(host) ? loopback.check(host, isIP(host) === 6 ? 'ipv6' : 'ipv4') : host.toLowerCase() === 'localhost';
}

/** @throws InvalidArgumentError, InvalidDefaultsError */
export function checkGatewayOptions(options: GatewayOptions): void {
  checkOptions('gateway', options, ['queues', 'sqs', 'beanstalk', 'host']);
  const { queues, sqs, beanstalk, host = DEFAULT_HOST } = options;
  checkText('host', host, HOST_BYTES_MAX);
  if (sqs === undefined && beanstalk === undefined) {
    throw new InvalidArgumentError('sqs', 'The gateway has no port to listen on. Set sqs, beanstalk or both.');
  }
  if (sqs !== undefined) checkSqs(sqs, host);
  if (beanstalk !== undefined) checkBeanstalk(beanstalk, host);
  if (queues === '*') return;
  if (typeof queues !== 'object' || queues === null || Array.isArray(queues)) {
    throw new InvalidArgumentError('queues', queues, "'*' or an object such as { images: {} }");
  }
  for (const [name, queue] of Object.entries(queues)) checkQueueOptions(name, queue);
}

function checkSqs(sqs: SqsOptions, host: string): void {
  checkOptions('sqs', sqs, ['port', 'credentials']);
  checkInteger('sqs.port', sqs.port, 0, 65_535);
  if (sqs.credentials === undefined) {
    requireLoopback(host, 'sqs.credentials');
    return;
  }
  for (const field of ['accessKeyId', 'secretAccessKey'] as const) {
    const value = sqs.credentials?.[field];
    if (typeof value === 'string' && value.trim() !== '') continue;
    // The value is not shown, because it may be a secret.
    throw new InvalidArgumentError(`sqs.credentials.${field}`, `sqs.credentials.${field} must be a non-empty string.`);
  }
}

function checkBeanstalk(beanstalk: BeanstalkOptions, host: string): void {
  checkOptions('beanstalk', beanstalk, ['port', 'allowUnauthenticated']);
  checkInteger('beanstalk.port', beanstalk.port, 0, 65_535);
  checkBoolean('beanstalk.allowUnauthenticated', beanstalk.allowUnauthenticated);
  if (!beanstalk.allowUnauthenticated) requireLoopback(host, 'beanstalk.allowUnauthenticated');
}

function requireLoopback(host: string, option: string): void {
  if (isLoopback(host)) return;
  const problem = `Anyone who can reach ${describedValue(host)} could read and delete jobs.`;
  throw new InvalidArgumentError(option, `${problem} Set ${option}, or listen on ${DEFAULT_HOST}.`);
}

function checkQueueOptions(queue: string, options: GatewayQueueOptions): void {
  const path = `queues.${queue}`;
  checkOptions(path, options, ['name', 'envelope', 'names', 'visibilityTimeoutMs', 'defaults']);
  checkQueue(queue, options);
  if (isInternalQueue(queue)) throw new InvalidArgumentError(path, `${path} is reserved for Holdfast. Remove it.`);
  const { name, envelope, names, visibilityTimeoutMs } = options;
  if (visibilityTimeoutMs !== undefined)
    checkInteger(`${path}.visibilityTimeoutMs`, visibilityTimeoutMs, 1000, VISIBILITY_MS_MAX);
  if (name !== undefined) checkText(`${path}.name`, name, STORE_LIMITS.jobNameBytesMax);
  checkBoolean(`${path}.envelope`, envelope);
  if (names === undefined) return;
  if (!Array.isArray(names) || names.length === 0)
    throw new InvalidArgumentError(`${path}.names`, names, 'a non-empty array');
  for (const [index, one] of names.entries()) checkText(`${path}.names[${index}]`, one, STORE_LIMITS.jobNameBytesMax);
}
