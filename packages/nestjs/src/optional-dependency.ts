import { type FactoryProvider, type Type } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';

/**
 * Provides a dependency under `optionalToken(token)`, or `undefined` if the application does not have it. Use this
 * instead of `@Optional()`, for which a test's `useMocker` would supply a mock.
 */
export function optionalProvider(token: string | Type): FactoryProvider {
  return {
    provide: optionalToken(token),
    inject: [ModulesContainer, { token, optional: true }],
    useFactory(modules: ModulesContainer, instance: unknown) {
      // Nest registers mocks in its core module, which is the one that provides the container.
      const declared = [...modules.values()].filter((module) => !module.hasProvider(ModulesContainer));
      return declared.some((module) => module.hasProvider(token)) ? instance : undefined;
    },
  };
}

export function optionalToken(token: string | Type): string {
  return `Optional ${typeof token === 'string' ? token : token.name}`;
}
