import { type PipeTransform } from '@nestjs/common';
import { type z } from 'zod';
import { type FieldProblem, InvalidInputError } from './invalid-input.error.js';

/** Validates a request body against a Zod schema, and names the invalid fields if it fails. */
export class ValidationPipe<Schema extends z.ZodType> implements PipeTransform<unknown, z.infer<Schema>> {
  readonly #schema: Schema;

  constructor(schema: Schema) {
    this.#schema = schema;
  }

  transform(value: unknown): z.infer<Schema> {
    const parsed = this.#schema.safeParse(value);
    if (parsed.success) return parsed.data;
    throw new InvalidInputError(deduplicate(parsed.error.issues.map(toFieldProblem)));
  }
}

/** Several rules can produce the same message for one field, such as "not an integer" and "too large". */
function deduplicate(problems: readonly FieldProblem[]): FieldProblem[] {
  return [...new Map(problems.map((found) => [`${found.field} ${found.problem}`, found])).values()];
}

function toFieldProblem(issue: z.core.$ZodIssue): FieldProblem {
  return { field: fieldName(issue.path), problem: issue.message };
}

/** ['items', 0, 'sku'] → "items[0].sku"; [] → "body". */
function fieldName(path: readonly PropertyKey[]): string {
  if (path.length === 0) return 'body';
  return path
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${String(step)}`))
    .join('')
    .replace(/^\./, '');
}
