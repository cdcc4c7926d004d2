import { HttpException, HttpStatus } from '@nestjs/common';

export interface FieldProblem {
  /** A path into the request body, such as `items[0].sku`, or `body` for the body itself. */
  readonly field: string;
  readonly problem: string;
}

const FIELD_PROBLEMS_MAX = 20;

/** The request body failed validation. Nothing was stored. */
export class InvalidInputError extends HttpException {
  readonly fields: readonly FieldProblem[];

  constructor(fields: readonly FieldProblem[]) {
    super(fields.map(({ field, problem }) => `${field} ${problem}`).join('; '), HttpStatus.BAD_REQUEST);
    this.fields = fields.slice(0, FIELD_PROBLEMS_MAX);
  }
}
