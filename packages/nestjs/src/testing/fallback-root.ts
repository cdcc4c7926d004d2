import { InvalidArgumentError } from '@holdfast/contract';
import { type FactoryProvider } from '@nestjs/common';
import { DiscoveryService } from '@nestjs/core';
import { connectionTokens, registrations, rootsOf, storeProviders } from '../connection/connection.providers.js';
import { type StoreSource } from '../connection/store-source.js';
import { connectionToken, DEFAULT_CONNECTION, optionsToken } from '../holdfast.tokens.js';
import { type HoldfastOptions } from '../holdfast-options.js';
import { TestOverrides } from './test-overrides.js';

/** Satisfies the required `store` option. The testing module never opens a configured store. */
export const UNUSED_STORE: StoreSource = {
  open: () => Promise.reject(new Error('This store can only be used with HoldfastTestingModule.')),
};

/**
 * Provides the default connection to a test that imports no `forRoot`. Nest has no conditional providers, and which of
 * two global ones it injects depends on the import order. So if there is a `forRoot`, these resolve to its instances.
 */
export function fallbackRootProviders(): FactoryProvider[] {
  const options = { provide: optionsToken(), useFactory: fallbackOptions, inject: [DiscoveryService] };
  return [options, ...storeProviders(undefined)].map(({ provide, useFactory, inject = [] }: FactoryProvider) => ({
    provide,
    inject: [DiscoveryService, TestOverrides, ...inject],
    useFactory: async (discovery: DiscoveryService, overrides: TestOverrides, ...dependencies: unknown[]) => {
      const roots = rootsOf(discovery);
      if (roots.length === 0) return useFactory(...dependencies);
      if (!roots.includes(DEFAULT_CONNECTION)) return checkDefaultUnused(discovery);
      return (await overrides.defaultRoot)[connectionTokens().indexOf(provide)];
    },
  }));
}

/** Declares the limiters that the queues list, without any limits. */
function fallbackOptions(discovery: DiscoveryService): HoldfastOptions {
  const names = registrations(discovery, undefined).flatMap(({ settings }) => settings?.limits?.limiters ?? []);
  return { store: UNUSED_STORE, limiters: Object.fromEntries(names.map((name) => [name, {}])) };
}

function checkDefaultUnused(discovery: DiscoveryService): void {
  const [queue] = registrations(discovery, undefined);
  if (queue === undefined) return;
  throw new InvalidArgumentError(
    'connection',
    `The queue "${queue.name}" uses the default connection, but the application has only named ones. ` +
      `Import ${connectionToken()}, or set connection in registerQueue.`,
  );
}
