import { checkOptions, optionOf, optionsOf, readFlag } from '@holdfast/contract/internal';
import { type Type } from '@nestjs/common';
import { type StandardSchemaV1 } from '@standard-schema/spec';
import { keepingBuiltIns } from './built-in-values.js';

/** Options that are passed to class-validator, along with any others that you set. */
export interface ClassSchemaOptions {
  /**
   * Strips properties that have no validation decorator.
   * @defaultValue `false`
   */
  readonly whitelist?: boolean;
  /**
   * With `whitelist`, rejects such properties instead of stripping them.
   * @defaultValue `false`
   */
  readonly forbidNonWhitelisted?: boolean;
  /** The validation groups whose decorators apply. */
  readonly groups?: string[];
}

/** Any other option is class-validator's. */
const PASSED_ON = { warn(): void {} };

/**
 * Creates a payload schema from a class with class-validator and class-transformer decorators, like those used with
 * `ValidationPipe`. Handlers receive an instance of the class. Both libraries must be installed, and are loaded on
 * first use.
 * @example
 * const Mail = defineQueue('mail', { send: { payload: classSchema(MailDto) } });
 */
export function classSchema<Instance extends object>(
  type: Type<Instance>,
  given: ClassSchemaOptions = {},
): StandardSchemaV1<Instance, Instance> {
  const subject = optionsOf('classSchema');
  checkOptions(subject, given, ['whitelist', 'forbidNonWhitelisted', 'groups'], PASSED_ON);
  const flag = (name: keyof ClassSchemaOptions) => readFlag(optionOf(subject, name), given[name]) ?? false;
  const options = { ...given, whitelist: flag('whitelist'), forbidNonWhitelisted: flag('forbidNonWhitelisted') };
  return {
    '~standard': { version: 1, vendor: 'class-validator', validate: (value) => validated(type, options, value) },
  };
}

async function validated<Instance extends object>(
  type: Type<Instance>,
  options: ClassSchemaOptions,
  value: unknown,
): Promise<StandardSchemaV1.Result<Instance>> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return { issues: [{ message: `must be an object matching ${type.name}` }] };
  }
  const [{ plainToInstance }, { validate }] = await Promise.all([
    import('class-transformer'),
    import('class-validator'),
  ]);
  const instance = keepingBuiltIns(value, () => plainToInstance(type, value));
  const errors = await validate(instance, { ...options, forbidUnknownValues: true });
  return errors.length === 0 ? { value: instance } : { issues: errors.flatMap((error) => issuesOf(error, [])) };
}

/** The part of class-validator's `ValidationError` that is used here. */
interface PropertyError {
  readonly property?: string;
  readonly constraints?: Readonly<Record<string, string>>;
  readonly children?: readonly PropertyError[];
}

function issuesOf(
  { property, constraints = {}, children = [] }: PropertyError,
  within: PropertyKey[],
): StandardSchemaV1.Issue[] {
  const path = property === undefined ? within : [...within, /^\d+$/.test(property) ? Number(property) : property];
  const own = Object.values(constraints).map((message) => ({ message, path }));
  return [...own, ...children.flatMap((child) => issuesOf(child, path))];
}
