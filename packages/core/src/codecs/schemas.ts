import { InvalidArgumentError, InvalidPayloadError, type PayloadIssue } from '@holdfast/contract';
import { checkObject } from '@holdfast/contract/internal';
import type { StandardSchemaV1 } from '@standard-schema/spec';

/** Standard Schema validators by job name, typed by the payloads that `enqueue` accepts. */
export type InputSchemas<Jobs extends object> = {
  readonly [Name in keyof Jobs]?: StandardSchemaV1<Jobs[Name], unknown>;
};

/** Standard Schema validators by job name, typed by the payloads that handlers receive. */
export type OutputSchemas<Jobs extends object> = {
  readonly [Name in keyof Jobs]?: StandardSchemaV1<unknown, Jobs[Name]>;
};

/** Infers the payload types that `enqueue` accepts: `Queue<InputsOf<typeof schemas>>`. */
export type InputsOf<Schemas extends Readonly<Record<string, StandardSchemaV1>>> = {
  [Name in keyof Schemas]: StandardSchemaV1.InferInput<Schemas[Name]>;
};

/** Infers the payload types that handlers receive: `Job<OutputsOf<typeof schemas>['send']>`. */
export type OutputsOf<Schemas extends Readonly<Record<string, StandardSchemaV1>>> = {
  [Name in keyof Schemas]: StandardSchemaV1.InferOutput<Schemas[Name]>;
};

export type AnySchema = StandardSchemaV1;

/** Schemas by job name, without payload types. */
export type AnySchemas = Readonly<Record<string, AnySchema | undefined>>;

/**
 * Fails early, because an invalid schema would otherwise cause a confusing error with the first payload.
 * @throws InvalidArgumentError
 */
export function checkSchemas(schemas: AnySchemas | undefined): void {
  if (schemas === undefined) return;
  checkObject('schemas', schemas);
  for (const [name, schema] of Object.entries(schemas)) {
    if (schema === undefined || typeof schema?.['~standard']?.validate === 'function') continue;
    const allowed = 'a schema that implements Standard Schema (Zod, Valibot, ArkType and others)';
    throw new InvalidArgumentError(`schemas.${name}`, schema, allowed);
  }
}

export function schemaOf(schemas: AnySchemas | undefined, name: string): AnySchema | undefined {
  return schemas !== undefined && Object.hasOwn(schemas, name) ? schemas[name] : undefined;
}

/**
 * Validates a payload and returns the schema's output. Returns a promise only if the schema is async.
 * @param path The name of the value in error messages: `payload` or `jobs[3].payload`.
 * @throws InvalidPayloadError, or whatever the schema throws
 */
export function checkPayload(schema: AnySchema, name: string, value: unknown, path: string): unknown {
  const result = schema['~standard'].validate(value);
  if (result instanceof Promise) return result.then((late) => checkedValue(late, name, path));
  return checkedValue(result, name, path);
}

function checkedValue(result: StandardSchemaV1.Result<unknown>, name: string, path: string): unknown {
  if (result.issues === undefined) return result.value;
  throw new InvalidPayloadError(name, path, result.issues.map(toIssue));
}

function toIssue({ message, path = [] }: StandardSchemaV1.Issue): PayloadIssue {
  const keys = path.map((step) => (typeof step === 'object' ? step.key : step));
  return { path: keys.map(stepText).join(''), message };
}

function stepText(key: PropertyKey): string {
  return typeof key === 'number' ? `[${key}]` : `.${String(key)}`;
}
