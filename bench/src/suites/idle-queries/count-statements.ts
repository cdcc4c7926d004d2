import mysql from 'mysql2';
import pg from 'pg';

type Query = (this: object, ...given: unknown[]) => unknown;

/**
 * Counts the statements that this process's database drivers send. Server statistics would include other clients.
 * Must be called before the first connection is opened.
 * @returns a function that returns the count so far
 */
export function countStatements(): () => number {
  let statements = 0;
  for (const { prototype } of [pg.Client, mysql.Connection] as readonly { readonly prototype: { query: Query } }[]) {
    const { query } = prototype;
    prototype.query = function counted(this: object, ...given: unknown[]) {
      statements++;
      return query.apply(this, given);
    };
  }
  return () => statements;
}
