import {
  checkObject,
  checkOptions,
  type OptionKinds,
  optionOf,
  optionsOf,
  readOptions,
} from '@holdfast/contract/internal';
import { type DynamicModule, Global, Module } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { TESTING_OVERRIDES } from '../connection/connection.js';
import { connectionTokens } from '../connection/connection.providers.js';
import { HOLDFAST_OPTION_RULES } from '../connection/open-store.js';
import { HoldfastModule } from '../holdfast.module.js';
import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import { HoldfastWorkersModule } from '../worker/holdfast-workers.module.js';
import { fallbackRootProviders, spareFallbacksFromOverrides, UNUSED_STORE } from './fallback-root.js';
import { HoldfastTesting } from './holdfast-testing.js';
import { HOLDFAST_TESTING_OPTIONS, type HoldfastTestingOptions } from './holdfast-testing-options.js';
import { TestOverrides } from './test-overrides.js';

const SUBJECT = optionsOf('HoldfastTestingModule.forRoot', 'HoldfastTestingModule.forRoot');
const OPTIONS: OptionKinds<Omit<HoldfastTestingOptions, 'connections'>> = {
  inline: 'flag',
  attemptsMax: 'number',
  timeoutMs: 'number',
  replayAfterEachStep: 'flag',
  now: 'number',
};

/**
 * Import it next to the application's modules in a test. It replaces the store of every connection with an in-memory
 * store on a virtual clock, and leaves everything else unchanged. Use `HoldfastTesting` to run jobs and to inspect
 * them. A feature module can be tested without `HoldfastModule.forRoot`. See docs/guides/testing.md.
 *
 * The in-memory store scans all jobs to find the next one, so it suits thousands of jobs, not millions. It ignores the
 * `transaction` option, so a rollback undoes nothing.
 * @example
 * const app = await Test.createTestingModule({ imports: [MailModule, HoldfastTestingModule] }).compile();
 */
@Global()
@Module({
  imports: [DiscoveryModule, HoldfastWorkersModule],
  providers: [
    // `forRoot` replaces this provider.
    { provide: HOLDFAST_TESTING_OPTIONS, useValue: {} },
    TestOverrides,
    HoldfastTesting,
    { provide: TESTING_OVERRIDES, useExisting: TestOverrides },
    ...fallbackRootProviders(),
  ],
  exports: [HoldfastTesting, TESTING_OVERRIDES, ...connectionTokens()],
})
export class HoldfastTestingModule {
  /** Import this instead of the plain `HoldfastTestingModule` to set options. */
  static forRoot(given: HoldfastTestingOptions): DynamicModule {
    checkOptions(SUBJECT, given, [...Object.keys(OPTIONS), 'connections']);
    const { connections, ...rest } = given;
    const options = readOptions(SUBJECT, rest, OPTIONS);
    return {
      module: HoldfastTestingModule,
      imports: connections === undefined ? [] : rootModules(connections),
      providers: [{ provide: HOLDFAST_TESTING_OPTIONS, useValue: options }],
    };
  }
}

spareFallbacksFromOverrides(HoldfastTestingModule);

function rootModules(connections: NonNullable<HoldfastTestingOptions['connections']>): DynamicModule[] {
  checkObject(optionOf(SUBJECT, 'connections'), connections);
  return Object.entries({ [DEFAULT_CONNECTION]: {}, ...connections }).map(([connection, options]) => {
    checkOptions(optionOf(SUBJECT, `connections.${connection}`), options, HOLDFAST_OPTION_RULES);
    return HoldfastModule.forRoot({ ...options, connection, store: UNUSED_STORE });
  });
}
