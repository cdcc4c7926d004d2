import { InvalidArgumentError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { checkedSqlConnection, type SqlConnectionOptions } from './store-options.js';

const errorOf = (options: SqlConnectionOptions<object>) => {
  try {
    checkedSqlConnection(options);
    return undefined;
  } catch (error) {
    return error;
  }
};

it('points to the environment variable if the URL is undefined or empty', () => {
  for (const connectionString of [undefined, '']) {
    const error = errorOf({ connectionString });
    expect(error).toBeInstanceOf(InvalidArgumentError);
    expect(String(error)).toMatch(
      /connectionString must .* received (undefined|''|"")\. Is the environment variable set\?$/,
    );
  }
});

it('rejects system schemas', () => {
  for (const schema of ['information_schema', 'pg_catalog', 'pg_mine', 'mysql', 'performance_schema', 'sys']) {
    expect(String(errorOf({ connectionString: 'db://app', schema }))).toContain('not a system schema');
  }
  expect(errorOf({ connectionString: 'db://app', schema: 'system' })).toBeUndefined();
});

it('requires exactly one of connectionString, connection and pool', () => {
  expect(String(errorOf({}))).toContain('connection and pool; 0 are set');
  expect(String(errorOf({ connectionString: 'db://app', pool: {} }))).toContain('2 are set');
  expect(errorOf({ connectionString: undefined, pool: {} })).toBeUndefined();
  expect(errorOf({ connectionString: 'db://app' })).toBeUndefined();
});
