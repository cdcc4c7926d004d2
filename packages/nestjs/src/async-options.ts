import { InvalidArgumentError } from '@holdfast/contract';
import { invalidValue, type OptionRule, optionsOf } from '@holdfast/contract/internal';
import { type FactoryProvider, type InjectionToken, type Provider, type Type } from '@nestjs/common';
import { type FromProviders } from './holdfast-options.js';
import { CHECKED_ELSEWHERE, FUNCTION, LIST } from './option-rules.js';

/** Rules for the options that `forRootAsync` and `registerQueueAsync` have in common. */
export const ASYNC_OPTION_RULES: Readonly<Record<string, OptionRule>> = {
  imports: LIST,
  extraProviders: LIST,
  useFactory: FUNCTION,
  inject: LIST,
  useClass: FUNCTION,
  useExisting: CHECKED_ELSEWHERE,
};

const SOURCES = ['useFactory', 'useClass', 'useExisting'] as const;

/**
 * Builds the providers that bind `token` to the result of `useFactory`, `useClass` or `useExisting`.
 * @param place the name of the calling method, for error messages
 * @param create the method to call on a `useClass` or `useExisting` instance
 * @throws InvalidArgumentError unless exactly one of the three is set
 */
export function providersOf<Value, Create extends string>(
  place: string,
  token: InjectionToken,
  options: FromProviders<Value, Readonly<Record<Create, () => Value | Promise<Value>>>>,
  create: Create,
): Provider[] {
  checkOneSource(place, options);
  if ('useFactory' in options && options.useFactory !== undefined) {
    return [{ provide: token, useFactory: options.useFactory, inject: options.inject ?? [] }];
  }
  type Factory = Readonly<Record<Create, () => Value | Promise<Value>>>;
  const isOwn = 'useClass' in options && options.useClass !== undefined;
  const factory: Type<Factory> = isOwn ? options.useClass : (options as { useExisting: Type<Factory> }).useExisting;
  const created: FactoryProvider<Value> = {
    provide: token,
    inject: [factory],
    useFactory: (instance: Factory) => {
      if (typeof instance[create] === 'function') return instance[create]();
      const subject = {
        ...optionsOf(place, `${create} of the options factory of ${place}`),
        path: `${instance.constructor?.name}.${create}`,
      };
      throw invalidValue(subject, instance[create], 'a method');
    },
  };
  return isOwn ? [factory, created] : [created];
}

function checkOneSource(place: string, options: object): void {
  const given = SOURCES.filter((source) => Reflect.get(options, source) !== undefined);
  if (given.length === 1) return;
  throw new InvalidArgumentError(
    `The options source of ${place}`,
    `${place}() needs exactly one of ${SOURCES.join(', ')}, but received ${given.join(' and ') || 'none'}. ` +
      'If a class is undefined here, check for a circular import.',
  );
}
