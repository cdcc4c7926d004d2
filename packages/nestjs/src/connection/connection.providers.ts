import type { JobStore } from '@holdfast/contract';
import { checkOptions, optionsOf } from '@holdfast/contract/internal';
import { Flows } from '@holdfast/core';
import { checkedRun, checkLimitDeclaration } from '@holdfast/core/internal';
import type { FactoryProvider, InjectionToken, Provider } from '@nestjs/common';
import { DiscoveryService, ModulesContainer } from '@nestjs/core';
import { ASYNC_OPTION_RULES, providersOf } from '../async-options.js';
import { reportingWaits } from '../flow/flow-waits.js';
import { SeveralRootsError } from '../holdfast.errors.js';
import { connectionToken, DEFAULT_CONNECTION, getFlowsToken, getStoreToken, optionsToken } from '../holdfast.tokens.js';
import type { HoldfastAsyncOptions, HoldfastOptions } from '../holdfast-options.js';
import { TEXT } from '../option-rules.js';
import { checkProcessorClass } from '../processor/processor-settings.js';
import { QueueRegistration } from '../queue/queue-registration.js';
import { checkRootDefaults, checkSettings } from '../queue/queue-settings.js';
import { startTracing } from '../telemetry/tracing.js';
import { BootStores } from './boot-stores.js';
import { Connection, connectionLogger, RUNTIME_OVERRIDES, type RuntimeOverrides } from './connection.js';
import { checkRootOptions, openStore } from './open-store.js';
import { StoreAnnouncer } from './store-announcer.js';
import { StoreCloser } from './store-closer.js';
import { StoreLocation } from './store-location.js';

/** The token of a connection's name, which each `forRoot` call provides as a value. */
const ROOT_NAME = 'HoldfastRootName';

/** The providers of one `forRoot` call. */
export function connectionProviders(name: string | undefined): Provider[] {
  return [
    ...storeProviders(name),
    { provide: ROOT_NAME, useValue: name ?? DEFAULT_CONNECTION },
    {
      provide: 'HoldfastRootCreated',
      useFactory: (overrides: RuntimeOverrides | undefined, ...instances: unknown[]) =>
        overrides?.afterRootCreated(name ?? DEFAULT_CONNECTION, instances),
      inject: [RUNTIME_OVERRIDES, ...connectionTokens(name)],
    },
  ];
}

/** The tokens that `forRoot` exports. */
export function connectionTokens(name?: string): InjectionToken[] {
  return [getStoreToken(name), getFlowsToken(name), optionsToken(name), connectionToken(name)];
}

/** The connection name of each `forRoot` call in the application. */
export function rootsOf(discovery: DiscoveryService): string[] {
  return discovery.getProviders().flatMap(({ token, instance }) => (token === ROOT_NAME ? [instance] : []));
}

/** The store, which opens first and closes last, its `Connection` and `Flows`. */
export function storeProviders(name: string | undefined): FactoryProvider[] {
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
        checkRootDefaults(options?.defaults);
        checkedRun({ steps: options?.steps ?? {}, maxCrashes: options?.maxCrashes ?? null });
        const stores = BootStores.of(modules);
        if (overrides !== undefined) {
          checkRootOptions(options ?? {});
          return stores.add(overrides.openStore(name ?? DEFAULT_CONNECTION));
        }
        const location = new StoreLocation(options?.store?.location, stores);
        return stores.add(openStore(options, location, connectionLogger(name)), location);
      },
      inject: [optionsToken(name), DiscoveryService, ModulesContainer, RUNTIME_OVERRIDES],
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
      inject: [getStoreToken(name), optionsToken(name), DiscoveryService, ModulesContainer, RUNTIME_OVERRIDES],
    },
    flowsProvider(name),
    { provide: StoreAnnouncer, useFactory: StoreAnnouncer.of, inject: [connectionToken(name)] },
    { provide: StoreCloser, useFactory: StoreCloser.of, inject: [connectionToken(name)] },
  ];
}

export function optionsProviders(options: HoldfastAsyncOptions): Provider[] {
  const place = 'HoldfastModule.forRootAsync';
  checkOptions(optionsOf(place, place), options, { connection: TEXT, ...ASYNC_OPTION_RULES });
  return providersOf(place, optionsToken(options.connection), options, 'createHoldfastOptions');
}

/** @throws SeveralRootsError if the connection is configured more than once */
function checkOnly(name: string | undefined, discovery: DiscoveryService): void {
  const roots = rootsOf(discovery).filter((root) => root === (name ?? DEFAULT_CONNECTION)).length;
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
  if (connection.overrides !== undefined || (alerts.webhook ?? alerts.notify ?? alerts.heartbeatUrl) === undefined)
    return;
  const { ConnectionAlerts } = await import('../alerts/connection-alerts.js');
  connection.alerts = new ConnectionAlerts(connection, alerts, discovery);
}

export function registrations(discovery: DiscoveryService, connection: string | undefined): QueueRegistration[] {
  return allRegistrations(discovery).filter((registration) => registration.isOf(connection));
}

function allRegistrations(discovery: DiscoveryService): QueueRegistration[] {
  return discovery
    .getProviders()
    .map(({ instance }): unknown => instance)
    .filter((instance) => instance instanceof QueueRegistration);
}

function flowsProvider(connection: string | undefined): FactoryProvider {
  return { provide: getFlowsToken(connection), useFactory: flowsOf, inject: [connectionToken(connection)] };
}

function flowsOf({ applicationStore: store, overrides, queues }: Connection): Flows {
  return reportingWaits(overrides?.createFlows(store) ?? new Flows({ store }), queues.waits);
}

/** Names the modules that import the module of a provider, for messages: `OrdersModule and MailModule`. */
function importingModules(modules: ModulesContainer, provided: unknown): string {
  const all = [...modules.values()];
  const homes = new Set(all.filter(({ providers }) => [...providers.values()].some(is(provided))));
  const importers = all.filter(({ imports }) => [...imports].some((imported) => homes.has(imported)));
  const names = importers.map(({ metatype }) => metatype.name);
  return names.join(' and ') || 'an unknown module';
}

function is(provided: unknown): (wrapper: { readonly instance: unknown }) => boolean {
  return ({ instance }) => instance === provided;
}
