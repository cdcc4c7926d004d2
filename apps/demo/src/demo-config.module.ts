import { type DynamicModule, Module } from '@nestjs/common';
import { type DemoConfig } from './demo-config.js';

/** The injection token for DemoConfig. An interface cannot be a token. */
export const DEMO_CONFIG = Symbol('DemoConfig');

@Module({})
export class DemoConfigModule {
  static with(config: DemoConfig): DynamicModule {
    return {
      module: DemoConfigModule,
      global: true,
      providers: [{ provide: DEMO_CONFIG, useValue: config }],
      exports: [DEMO_CONFIG],
    };
  }
}
