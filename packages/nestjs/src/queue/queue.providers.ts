import { type Queue } from '@holdfast/core';
import { type Provider } from '@nestjs/common';
import { providersOf } from '../async-options.js';
import { type Connection } from '../connection/connection.js';
import { connectionToken, getQueueToken } from '../holdfast.tokens.js';
import {
  type NamedQueue,
  type QueueSettings,
  type RegisterQueueAsyncOptions,
  type RegisterQueueOptions,
} from '../holdfast-options.js';
import { QueueRegistration } from './queue-registration.js';
import { checkRegistered, checkRegisteredAsync } from './queue-settings.js';

export interface QueueProviders {
  readonly token: string;
  readonly isGlobal: boolean;
  /** A separate provider, so that it can be discovered before any queue is created. */
  readonly registration: Provider;
  readonly providers: readonly Provider[];
}

export function queueProviders(options: RegisterQueueOptions): QueueProviders {
  checkRegistered(options);
  const { name, connection, isGlobal, ...settings } = options;
  return registered(options, settings, [{ provide: settingsToken(options), useValue: settings }]);
}

export function asyncQueueProviders(options: RegisterQueueAsyncOptions): QueueProviders {
  checkRegisteredAsync(options);
  const created = providersOf('registerQueueAsync', settingsToken(options), options, 'createQueueSettings');
  return registered(options, undefined, [...(options.extraProviders ?? []), ...created]);
}

function registered(
  named: NamedQueue,
  settings: QueueSettings | undefined,
  settingsProviders: readonly Provider[],
): QueueProviders {
  const registration = new QueueRegistration(named, settings);
  const token = getQueueToken(named.name, named.connection);
  return {
    token,
    isGlobal: named.isGlobal === true,
    registration: { provide: `HoldfastQueueRegistration(${token})`, useValue: registration },
    providers: [
      ...settingsProviders,
      {
        // Separate from the queue provider, because the worker needs the settings even if a test overrides the queue.
        provide: `HoldfastQueueSettingsApplied(${token})`,
        useFactory: (connection: Connection, created: QueueSettings): Promise<void> =>
          connection.queues.merge(registration, created).catch((error: unknown) => connection.fail(error)),
        inject: [connectionToken(named.connection), settingsToken(named)],
      },
      {
        provide: token,
        useFactory: (connection: Connection, created: QueueSettings): Promise<Queue> =>
          connection.queues.queue(registration, created).catch((error: unknown) => connection.fail(error)),
        inject: [connectionToken(named.connection), settingsToken(named)],
      },
    ],
  };
}

function settingsToken({ name, connection }: NamedQueue): string {
  return `HoldfastQueueSettings(${getQueueToken(name, connection)})`;
}
