import { type JobStore } from '@holdfast/contract';
import { checkLimitDeclaration } from '@holdfast/core';
import { type Provider } from '@nestjs/common';
import { DiscoveryService, ModulesContainer } from '@nestjs/core';
import { ASYNC_OPTION_RULES, providersOf } from '../async-options.js';
import { flowsProvider } from '../flow/flows.provider.js';
import { SeveralRootsError } from '../holdfast.errors.js';
import { connectionToken, DEFAULT_CONNECTION, getStoreToken, optionsToken } from '../holdfast.tokens.js';
import { type HoldfastAsyncOptions, type HoldfastOptions } from '../holdfast-options.js';
import { checkOptions, TEXT } from '../option-rules.js';
import { checkProcessorClass } from '../processor/processor-settings.js';
import { importingModules } from '../queue/importing-modules.js';
import { QueueRegistration } from '../queue/queue-registration.js';
import { checkSettings } from '../queue/queue-settings.js';
import { startTracing } from '../telemetry/tracing.js';
import { BootStores } from './boot-stores.js';
import { Connection, connectionLogger, RUNTIME_OVERRIDES, type RuntimeOverrides } from './connection.js';
import { openStore } from './open-store.js';
import { StoreAnnouncer } from './store-announcer.js';
import { StoreCloser } from './store-closer.js';
import { StoreLocation } from './store-location.js';

/** The providers of one `forRoot` call: the store, which opens first and closes last, its `Connection` and `Flows`. */
export function connectionProviders(name: string | undefined): Provider[] {
  return [
    {
      provide: getStoreToken(name),
      useFactory: (
        options: HoldfastOptions,
        discovery: DiscoveryService,
        modules: ModulesContainer,
        overrides?: RuntimeOverrides,
      ) => {
        checkOnly(name, discovery);
        checkBeforeOpening(discovery);
        checkLimitDeclaration({ limiters: options?.limiters });
        const stores = BootStores.of(modules);
        if (overrides !== undefined) return stores.add(overrides.openStore(name ?? DEFAULT_CONNECTION));
        const location = new StoreLocation(options?.store?.location, stores);
        return stores.add(openStore(options, location, connectionLogger(name)), location);
      },
      inject: [optionsToken(name), DiscoveryService, ModulesContainer, { token: RUNTIME_OVERRIDES, optional: true }],
    },
    {
      provide: connectionToken(name),
      useFactory: (
        store: JobStore,
        options: HoldfastOptions,
        discovery: DiscoveryService,
        modules: ModulesContainer,
        overrides?: RuntimeOverrides,
      ): Promise<Connection> => {
        const placeOf = (registration: QueueRegistration) => importingModules(modules, registration);
        const connection = new Connection(name, store, options, BootStores.of(modules), placeOf, overrides);
        return fill(connection, registrations(discovery, name), discovery);
      },
      inject: [
        getStoreToken(name),
        optionsToken(name),
        DiscoveryService,
        ModulesContainer,
        { token: RUNTIME_OVERRIDES, optional: true },
      ],
    },
    flowsProvider(name),
    { provide: StoreAnnouncer, useFactory: StoreAnnouncer.of, inject: [connectionToken(name)] },
    { provide: StoreCloser, useFactory: StoreCloser.of, inject: [connectionToken(name)] },
  ];
}

export function optionsProviders(options: HoldfastAsyncOptions): Provider[] {
  const place = 'HoldfastModule.forRootAsync';
  checkOptions(place, options, { connection: TEXT, ...ASYNC_OPTION_RULES });
  return providersOf(place, optionsToken(options.connection), options, 'createHoldfastOptions');
}

/** @throws SeveralRootsError if the connection is configured more than once */
function checkOnly(name: string | undefined, discovery: DiscoveryService): void {
  const roots = discovery.getProviders().filter(({ token }) => token === connectionToken(name)).length;
  if (roots > 1) throw new SeveralRootsError(roots, name);
}

/** Validates all options that do not come from a factory, so that an invalid one fails before any store is opened. */
function checkBeforeOpening(discovery: DiscoveryService): void {
  for (const { name, settings } of allRegistrations(discovery))
    if (settings !== undefined) checkSettings(name, settings);
  for (const { metatype } of discovery.getProviders()) {
    if (typeof metatype === 'function') checkProcessorClass(metatype);
  }
}

async function fill(
  connection: Connection,
  registered: readonly QueueRegistration[],
  discovery: DiscoveryService,
): Promise<Connection> {
  try {
    connection.settings.checkLimiters();
    for (const registration of registered) connection.queues.expect(registration);
    connection.overrides?.configure(connection);
    if (connection.options.tracing) await trace(connection);
    await prepareAlerts(connection, discovery);
    return connection;
  } catch (error) {
    return connection.fail(error);
  }
}

async function trace(connection: Connection): Promise<void> {
  const { onEnqueue, around } = await startTracing();
  connection.interceptEnqueue(onEnqueue);
  connection.addAround(around);
}

/** Loads the operator layer only if there is a destination. Under `HoldfastTestingModule`, nothing is sent. */
async function prepareAlerts(connection: Connection, discovery: DiscoveryService): Promise<void> {
  const { alerts = {} } = connection.options;
  if (connection.overrides !== undefined || (alerts.webhook ?? alerts.notify) === undefined) return;
  const { ConnectionAlerts } = await import('../alerts/connection-alerts.js');
  connection.alerts = new ConnectionAlerts(connection, alerts, discovery);
}

function registrations(discovery: DiscoveryService, connection: string | undefined): QueueRegistration[] {
  return allRegistrations(discovery).filter((registration) => registration.isOf(connection));
}

function allRegistrations(discovery: DiscoveryService): QueueRegistration[] {
  return discovery
    .getProviders()
    .map(({ instance }): unknown => instance)
    .filter((instance) => instance instanceof QueueRegistration);
}
