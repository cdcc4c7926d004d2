import type { Schema } from '../sql/schema.js';
import { sql } from '../sql/sql-text.js';
import type { Database } from './database.js';
import { isDenied } from './database-errors.js';

const FOR_MIGRATIONS = ['CREATE', 'ALTER'];
const NEEDED = ['SELECT', 'INSERT', 'UPDATE', 'DELETE', ...FOR_MIGRATIONS];

/** Returns the GRANT statement that fixes a permission error, or `undefined` for any other error. */
export async function privilegeAdvice(database: Database, schema: Schema, cause: unknown): Promise<string | undefined> {
  if (!isDenied(cause)) return undefined;
  try {
    const [row] = await database.runSql<{ user: string }>(sql`select current_user() as user`);
    const given = await database.runSql<{ name: string }>(sql`
      select privilege_type as name from information_schema.user_privileges
      union select privilege_type from information_schema.schema_privileges where replace(table_schema, '\\\\', '') = ${schema.database}`);
    const missing = NEEDED.filter((right) => !given.some(({ name }) => name === right));
    return row && adviceOn(grantee(row.user), schema, missing.length === 0 ? NEEDED : missing);
  } catch {
    // The caller still reports the original error.
    return undefined;
  }
}

function adviceOn(user: string, schema: Schema, rights: readonly string[]): string {
  const advice = `As an administrator, run: GRANT ${rights.join(', ')} ON ${schema.quotedDatabase}.* TO ${user}.`;
  if (!rights.some((right) => FOR_MIGRATIONS.includes(right))) return advice;
  return `${advice} CREATE and ALTER are only needed for migrations, so you can omit them if another user runs migrateMysqlStore first.`;
}

/** Quotes `user@host`. The user name can itself contain `@`. */
function grantee(user: string): string {
  const at = user.lastIndexOf('@');
  const quoted = (text: string) => `'${text.replaceAll("'", "''")}'`;
  return `${quoted(user.slice(0, at))}@${quoted(user.slice(at + 1))}`;
}
