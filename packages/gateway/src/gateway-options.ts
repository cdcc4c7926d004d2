import { BlockList, isIP } from 'node:net';
import { InvalidArgumentError } from '@holdfast/contract';
import { checkBoolean } from '@holdfast/contract/internal';
import {
  checkInteger,
  checkKeys,
  checkText,
  describedValue,
  isInternalQueue,
  STORE_LIMITS,
} from '@holdfast/contract/rules';
import { checkQueue, type JobDefaults } from '@holdfast/core';

export interface GatewayOptions {
  /** The queues that clients may use. `'*'`, also as a key, stands for all except Holdfast's own. */
  readonly queues: '*' | Readonly<Record<string, GatewayQueueOptions>>;
  readonly sqs?: SqsOptions | undefined;
  readonly beanstalk?: BeanstalkOptions | undefined;
  /** The address to listen on. Default: 127.0.0.1. */
  readonly host?: string | undefined;
}

export interface SqsOptions {
  /** 0 picks a free port. */
  readonly port: number;
  /** Requests must be signed with these. Required unless `host` is a loopback address. */
  readonly credentials?: { readonly accessKeyId: string; readonly secretAccessKey: string } | undefined;
}

export interface BeanstalkOptions {
  /** 0 picks a free port. */
  readonly port: number;
  /** The protocol has no authentication, so this is required unless `host` is a loopback address. */
  readonly allowUnauthenticated?: boolean | undefined;
}

export interface GatewayQueueOptions {
  /** The job name of messages that have none. Default: `message`. */
  readonly name?: string;
  /** Bodies are `{"name":…,"payload":…}` in both directions, and others are rejected. Default: false. */
  readonly envelope?: boolean;
  /** The job names that clients receive. They can send any name. Default: all. */
  readonly names?: readonly string[];
  /** How long an SQS client has for a message, unless it sets that itself. At most 12 hours. Default: 30 seconds. */
  readonly visibilityTimeoutMs?: number;
  /** Overrides those of `registerQueue`. An unregistered queue defaults to unlimited attempts. */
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
  checkKeys('gateway', options, ['queues', 'sqs', 'beanstalk', 'host']);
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
  checkKeys('sqs', sqs, ['port', 'credentials']);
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
  checkKeys('beanstalk', beanstalk, ['port', 'allowUnauthenticated']);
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
  checkKeys(path, options, ['name', 'envelope', 'names', 'visibilityTimeoutMs', 'defaults']);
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
