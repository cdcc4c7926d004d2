import { InvalidArgumentError } from '@holdfast/contract';
import { type FactoryProvider, type Type } from '@nestjs/common';
import { DiscoveryService, NestContainer } from '@nestjs/core';
import { connectionTokens, registrations, rootsOf, storeProviders } from '../connection/connection.providers.js';
import { type StoreSource } from '../connection/store-source.js';
import { HoldfastModule } from '../holdfast.module.js';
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
  const options = {
    provide: optionsToken(),
    useFactory: fallbackOptions,
    inject: [DiscoveryService],
  };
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

/**
 * Applies `overrideProvider` to the providers of `forRoot` only, and lets the fallbacks resolve to them as usual. Nest
 * would replace both, so a factory or class would create two instances. It has no hook between scanning the modules and
 * creating their providers, so this wraps the method that applies overrides, which only testing modules call.
 */
export function spareFallbacksFromOverrides(testingModule: Type): void {
  const { replace } = NestContainer.prototype;
  NestContainer.prototype.replace = function (this: NestContainer, token, options) {
    const modules = connectionTokens().includes(token) ? [...this.getModules().values()] : [];
    if (!modules.some((module) => module.metatype === HoldfastModule && module.hasProvider(token))) {
      return replace.call(this, token, options);
    }
    for (const module of modules) if (module.metatype !== testingModule) module.replace(token, options);
  };
}

/** Declares the limiters that the queues list, without any limits. */
function fallbackOptions(discovery: DiscoveryService): HoldfastOptions {
  const names = registrations(discovery, undefined).flatMap(({ settings }) => settings?.limits?.limiters ?? []);
  const limiters = Object.fromEntries(names.map((name) => [name, {}]));
  return { store: UNUSED_STORE, limiters };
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
