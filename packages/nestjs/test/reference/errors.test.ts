import * as contract from '@holdfast/contract';
import { HttpException } from '@nestjs/common';
import { describe, expect, it } from 'vitest';
import { explain } from '../../src/admin/http/api-error.js';
import { readRepositoryFile, rowsOf } from './reference-page.js';

/** Reads the members of a union of string literals from its source, because types do not exist at run time. */
function membersOf(type: string, path: string): string[] {
  const [union] = new RegExp(`export type ${type} =[^;]+`).exec(readRepositoryFile(path))!;
  return union.match(/(?<=')[A-Z_]+(?=')/g)!;
}

const CODES = membersOf('HoldfastErrorCode', 'packages/contract/src/errors.ts') as contract.HoldfastErrorCode[];
const API_CODES = [
  ...membersOf('OperatorErrorCode', 'packages/core/src/operator/operator-error.ts'),
  ...membersOf('ApiErrorCode', 'packages/nestjs/src/admin/http/api-error.ts'),
];

describe('docs/reference/errors.md', () => {
  const problems = rowsOf('errors', 'REST problem codes');
  const statuses = CODES.map((code) => explain(new contract.HoldfastError(code, 'rejected', ''))).filter(
    ({ status }) => status !== 500,
  );

  it('explains every error code, including those that no class has', () => {
    const [explanations] = readRepositoryFile('docs/reference/errors.md').split('## REST problem codes');
    expect(CODES.filter((code) => !explanations!.includes(`\`${code}\``))).toEqual([]);
  });

  it('lists exactly the REST problem codes', () => {
    const others = [...statuses, explain(new HttpException('', 401)), explain(new Error())].map(({ code }) => code);
    expect(new Set(problems.flatMap(({ names }) => names))).toEqual(new Set([...API_CODES, ...others]));
  });

  it('gives the HTTP status of each error code', () => {
    for (const { code, status } of statuses)
      expect(problems.find(({ names }) => names.includes(code))?.cells.Status, code).toBe(String(status));
  });
});
