import { checkKeys } from '@holdfast/contract/rules';
import { type DynamicModule, Global, Module } from '@nestjs/common';
import { RUNTIME_OVERRIDES } from '../runtime-overrides.js';
import { HoldfastTesting } from './holdfast-testing.js';
import { HOLDFAST_TESTING_OPTIONS, type HoldfastTestingOptions } from './holdfast-testing-options.js';
import { TestOverrides } from './test-overrides.js';

/**
 * Imported beside the application's modules, it puts stores in memory and a clock that stands still in the place of those that
 * `HoldfastModule.forRoot` names, for all connections. Everything else is the application's own. `HoldfastTesting` is injected, or
 * got from the testing module, to let the workers work.
 */
@Global()
@Module({
  providers: [TestOverrides, HoldfastTesting, { provide: RUNTIME_OVERRIDES, useExisting: TestOverrides }],
  exports: [HoldfastTesting, RUNTIME_OVERRIDES],
})
export class HoldfastTestingModule {
  static forRoot(options: HoldfastTestingOptions): DynamicModule {
    checkKeys('HoldfastTestingModule.forRoot', options, ['inline', 'attemptsMax', 'timeoutMs', 'now']);
    return {
      module: HoldfastTestingModule,
      providers: [{ provide: HOLDFAST_TESTING_OPTIONS, useValue: options }],
    };
  }
}
