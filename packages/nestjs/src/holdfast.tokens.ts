import { type Flows, type Queue } from '@holdfast/core';
import { type Type } from '@nestjs/common';
import { isQueueDefinition, type QueueDefinition } from './queue/define-queue.js';
import { type QueueOf } from './queue/defined-types.js';

/** The name of the unnamed connection. */
export const DEFAULT_CONNECTION = 'default';

/**
 * Injection token of the default `JobStore`. For a named connection, use `getStoreToken(connection)`.
 * @example
 * const store = app.get<JobStore>(HOLDFAST_STORE);
 */
export const HOLDFAST_STORE = 'HOLDFAST_STORE';

/**
 * Injection token of the options of the default connection.
 * @example
 * const options = app.get(HOLDFAST_OPTIONS);
 */
export const HOLDFAST_OPTIONS = 'HOLDFAST_OPTIONS';

/**
 * Injection token of the current job. It is request-scoped, so a class that depends on it is instantiated for each
 * attempt. Resolves to `undefined` in an HTTP request.
 * @example
 * const jobId = { provide: 'JOB_ID', inject: [HOLDFAST_JOB], useFactory: (job?: Job) => job?.id };
 */
export const HOLDFAST_JOB = 'HOLDFAST_JOB';

/**
 * Returns the injection token of a connection's `JobStore`.
 * @example
 * const store = app.get<JobStore>(getStoreToken('billing'));
 */
export function getStoreToken(connection?: string): string {
  return named(HOLDFAST_STORE, connection);
}

export function optionsToken(connection?: string): string {
  return named(HOLDFAST_OPTIONS, connection);
}

/**
 * Returns the injection token of a `Connection`. Nest prints the token of a missing provider, so the token spells out
 * the call that the user has to add.
 */
export function connectionToken(connection?: string): string {
  return `HoldfastModule.forRoot({ ${isDefault(connection) ? '' : `connection: '${connection}', `}store })`;
}

/** A string at run time. The class type lets `app.get(token)` infer `Queue<Jobs>`. */
export type QueueToken<Jobs extends object> = string & Type<Queue<Jobs>>;

/**
 * Returns the injection token of a `Queue`, for `overrideProvider`, `inject` and `app.get`. In constructors, use
 * `@InjectQueue(name)`.
 * @example
 * const mail = app.get(getQueueToken(Mail));
 */
export function getQueueToken<Definition extends QueueDefinition>(
  queue: Definition,
): string & Type<QueueOf<Definition>>;
export function getQueueToken<Jobs extends object = Record<string, unknown>>(
  queue: string,
  connection?: string,
): QueueToken<Jobs>;
export function getQueueToken(queue: string | QueueDefinition, connection?: string): string {
  if (isQueueDefinition(queue)) return getQueueToken(queue.name, queue.connection);
  const options = isDefault(connection) ? `name: '${queue}'` : `name: '${queue}', connection: '${connection}'`;
  // The token spells out the call that registers the queue, because Nest prints it if the provider is missing.
  return `HoldfastModule.registerQueue({ ${options} })`;
}

/** A string at run time. The class type lets `app.get(token)` infer `Flows`. */
export type FlowsToken = string & Type<Flows>;

/**
 * Returns the injection token of a connection's `Flows`. In constructors, use `@InjectFlows()`.
 * @example
 * const flows = app.get<Flows>(getFlowsToken());
 */
export function getFlowsToken(connection?: string): FlowsToken {
  return `Flows of ${connectionToken(connection)}` as FlowsToken;
}

function named(token: string, connection: string | undefined): string {
  return isDefault(connection) ? token : `${token}(${connection})`;
}

function isDefault(connection: string | undefined): boolean {
  return connection === undefined || connection === DEFAULT_CONNECTION;
}
