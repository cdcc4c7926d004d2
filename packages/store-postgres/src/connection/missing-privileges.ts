import { OBJECT_NAMES } from '../migrations/index.js';
import { quoted } from '../sql/schema.js';
import type { Database } from './database.js';
import { isDenied } from './database-errors.js';

interface Privileges {
  readonly role: string;
  readonly database: string;
  readonly has_schema: boolean;
  readonly has_tables: boolean;
  readonly may_use_schema: boolean | null;
  readonly may_use_tables: boolean;
  readonly may_use_sequences: boolean;
}

/** $1 schema, $2 the names of the store's tables and sequences. The `last_` sequences are only read. */
const PRIVILEGES = `
with s as (select oid from pg_namespace where nspname = $1),
made as (select c.oid, c.relkind, c.relname
  from pg_class c join s on s.oid = c.relnamespace where c.relname = any($2::text[]))
select quote_ident(current_user) as role, quote_ident(current_database()) as database,
  exists (select from s) as has_schema, exists (select from made) as has_tables,
  (select has_schema_privilege(oid, 'usage') from s) as may_use_schema,
  not exists (select from made where case when relkind = 'S' then false else not (has_table_privilege(oid, 'select')
    and has_table_privilege(oid, 'insert') and has_table_privilege(oid, 'update') and has_table_privilege(oid, 'delete'))
    end) as may_use_tables,
  not exists (select from made where case when relkind = 'S' then not has_sequence_privilege(oid,
    case when starts_with(relname, 'last_') then 'select, usage' else 'usage' end) end) as may_use_sequences`;

/** Returns the GRANT statements that fix a permission error, or `undefined` for any other error. */
export async function privilegeAdvice(database: Database, schema: string, cause: unknown): Promise<string | undefined> {
  if (!isDenied(cause)) return undefined;
  try {
    const [privileges] = await database.run<Privileges>({ text: PRIVILEGES }, [schema, OBJECT_NAMES]);
    return privileges && adviceOn(privileges, quoted(schema));
  } catch {
    // The caller still reports the original error.
    return undefined;
  }
}

function adviceOn(privileges: Privileges, schema: string): string {
  const { role, has_schema, has_tables } = privileges;
  const alternative = 'run migratePostgresStore first as a role that can alter the tables';
  const needed = has_tables ? accessPrivileges(privileges, schema) : [createPrivilege(privileges, schema)];
  if (needed.length === 0)
    return `Role ${role} can use the tables but cannot alter them. To upgrade the schema, ${alternative}.`;
  const grants = needed.map((privilege) => `GRANT ${privilege} TO ${role}`).join('; ');
  const advice = `Role ${role} is missing privileges. As the owner of the ${has_schema ? 'schema' : 'database'}, run: ${grants}.`;
  return has_tables ? advice : `${advice} Alternatively, ${alternative}; this role then only needs access to them.`;
}

function createPrivilege({ has_schema, database }: Privileges, schema: string): string {
  return has_schema ? `USAGE, CREATE ON SCHEMA ${schema}` : `CREATE ON DATABASE ${database}`;
}

function accessPrivileges({ may_use_schema, may_use_tables, may_use_sequences }: Privileges, schema: string): string[] {
  return [
    ...(may_use_schema ? [] : [`USAGE ON SCHEMA ${schema}`]),
    ...(may_use_tables ? [] : [`SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA ${schema}`]),
    ...(may_use_sequences ? [] : [`USAGE ON ALL SEQUENCES IN SCHEMA ${schema}`]),
  ];
}
