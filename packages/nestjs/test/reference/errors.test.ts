import * as contract from '@holdfast/contract';
import * as moving from '@holdfast/contract/moving';
import * as core from '@holdfast/core';
import { HttpException } from '@nestjs/common';
import { describe, expect, it } from 'vitest';
import { explain } from '../../src/admin/http/api-error.js';
import * as nestjs from '../../src/index.js';
import { namesIn, readRepositoryFile, rowsOf } from './reference-page.js';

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
  const codes = rowsOf('errors', 'Error codes');
  const problems = rowsOf('errors', 'REST problem codes');
  const statuses = CODES.map((code) => explain(new contract.HoldfastError(code, 'rejected', ''))).filter(
    ({ status }) => status !== 500,
  );

  it('lists exactly the error codes', () => {
    expect(new Set(codes.keys())).toEqual(new Set(CODES));
  });

  it('lists each exported error class beside its code', () => {
    const classes = Object.values<unknown>({ ...contract, ...moving, ...core, ...nestjs })
      .filter((value) => typeof value === 'function')
      .filter((type) => type.prototype instanceof contract.HoldfastError);
    // The constructors have different parameters, so the code is read from their source.
    const codesOf = (type) =>
      type === contract.BackupError
        ? CODES.filter((code) => code.startsWith('BACKUP_'))
        : [/(?:super\(|code =)\s*['"](\w+)/.exec(String(type))?.[1]];
    const actual = classes.flatMap((type) => codesOf(type).map((code) => `${type.name} ${code}`));
    const documented = [...codes].flatMap(([code, [names]]) => namesIn(names!).map((name) => `${name} ${code}`));
    expect(new Set(documented)).toEqual(new Set(actual));
  });

  it('lists exactly the REST problem codes', () => {
    const others = [...statuses, explain(new HttpException('', 401)), explain(new Error())].map(({ code }) => code);
    expect(new Set(problems.keys())).toEqual(new Set([...API_CODES, ...others]));
  });

  it('gives the HTTP status of each error code', () => {
    for (const { code, status } of statuses) expect(problems.get(code)?.[0], code).toBe(String(status));
  });
});
