import { isDenied, mysqlErrors } from '../connection/database-errors.js';
import { SqlText } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';

/**
 * For each kind of statement in a migration, an invalid one that needs the same privilege on the same table. The server
 * checks privileges first, so its error shows whether the real statement is allowed, and nothing changes either way.
 * `information_schema` cannot tell, because it omits the privileges of roles.
 */
const PROBES: readonly (readonly [statement: RegExp, probe: string])[] = [
  [/^create table if not exists (hf\.\w+).*/s, 'create table $1 (privilege_check int, privilege_check int)'],
  [/^alter table (hf\.\w+).*/s, 'alter table $1 alter column privilege_check set default 0'],
  [/^insert ignore into (hf\.\w+).*/s, 'insert into $1 (privilege_check) values (0)'],
];

/** @throws the server's error if the user may not run one of the statements */
export async function checkPrivileges(runSql: StatementContext['rows'], statements: readonly string[]): Promise<void> {
  for (const probe of new Set(statements.map(probeFor))) {
    await runSql(new SqlText(probe)).catch((error: unknown) => {
      if (isDenied(error) || !mysqlErrors.isRefusal(error)) throw error;
    });
  }
}

function probeFor(statement: string): string {
  const found = PROBES.find(([pattern]) => pattern.test(statement));
  if (found === undefined) throw new Error(`Add a privilege probe for this statement of a migration: ${statement}`);
  return statement.replace(...found);
}
