import { type OptionKinds, optionsOf, readOptions } from '@holdfast/contract/internal';
import { checkKeys } from '@holdfast/contract/rules';
import { type DynamicModule, Global, Module } from '@nestjs/common';
import { RUNTIME_OVERRIDES } from '../connection/connection.js';
import { HoldfastTesting } from './holdfast-testing.js';
import { HOLDFAST_TESTING_OPTIONS, type HoldfastTestingOptions } from './holdfast-testing-options.js';
import { TestOverrides } from './test-overrides.js';

const OPTIONS: OptionKinds<HoldfastTestingOptions> = {
  inline: 'flag',
  attemptsMax: 'number',
  timeoutMs: 'number',
  now: 'number',
};

/**
 * Import it next to the application's modules in a test. It replaces the store of every connection with an in-memory
 * store on a virtual clock, and leaves everything else unchanged. Use `HoldfastTesting` to run jobs and to inspect
 * them.
 */
@Global()
@Module({
  providers: [TestOverrides, HoldfastTesting, { provide: RUNTIME_OVERRIDES, useExisting: TestOverrides }],
  exports: [HoldfastTesting, RUNTIME_OVERRIDES],
})
export class HoldfastTestingModule {
  static forRoot(options: HoldfastTestingOptions): DynamicModule {
    checkKeys(
      optionsOf('HoldfastTestingModule.forRoot', 'HoldfastTestingModule.forRoot'),
      options,
      Object.keys(OPTIONS),
    );
    return {
      module: HoldfastTestingModule,
      providers: [
        { provide: HOLDFAST_TESTING_OPTIONS, useValue: readOptions('HoldfastTestingModule', options, OPTIONS) },
      ],
    };
  }
}
