import { NOTICES_NAMESPACE } from '@holdfast/contract/internal';
import { SEQUENCES_WERE_RESET } from './id-protection.js';
import { IS_ELSEWHERE, THIS_SERVER } from './plans.js';

interface Sequence {
  /** An expression for the sequence's name. */
  readonly name: string;
  /** Values in use. Each is read from the end of an index, so that opening a large store stays fast. */
  readonly indexed: readonly string[];
  /** Values in use that need a scan. Only a repair reads them. */
  readonly scanned?: readonly string[];
  /** How far a repair goes beyond the highest value, because rows with higher ones may have been deleted. */
  readonly margin?: number;
}

/** Also exceeds what other processes can draw between reading a sequence and setting it. */
const MARGIN = 1_000_000;
/** As in `protect_ids`. Applications keep job ids and tokens after their rows have gone. */
const ID_MARGIN = 2 ** 30;

const max = (table: string, column: string): string => `(select max(${column}) from hf.${table})`;
const ofNewestJob = (table: string, column: string): string =>
  `(select ${column} from hf.${table} order by number desc limit 1)`;
const identityOf = (table: string): string => `pg_get_serial_sequence('hf.${table}', 'id')`;

const LAST_END = `(
  select max(e.end_number) from hf.queue q, unnest(array['completed', 'dead', 'cancelled']) s(state), lateral (
    select end_number from hf.ended where queue_id = q.id and state = s.state order by end_number desc limit 1) e)`;
const LAST_NOTICE = `(
  select case when entry_key ~ '^[0-9]{16}$' then entry_key::int8 end from hf.entry
  where namespace = '${NOTICES_NAMESPACE}' and entry_key <= '${'9'.repeat(16)}' order by entry_key desc limit 1)`;
const LAST_WAKEUP = `(
  select max(w.id) from hf.queue q, lateral (select id from hf.wakeup where queue_id = q.id order by id desc limit 1) w)`;
const TABLES_WITH_TOKENS = ['lease', 'ended', 'attempt'];

/** Every sequence that numbers rows. A test compares this list with the schema. */
const SEQUENCES: readonly Sequence[] = [
  {
    name: "'hf.job_number'",
    indexed: ['ready', 'scheduled', 'lease', 'ended'].map((table) => max(table, 'number')),
    scanned: [max('key_window', 'number')],
    margin: ID_MARGIN,
  },
  {
    name: "'hf.token'",
    indexed: TABLES_WITH_TOKENS.map((table) => ofNewestJob(table, 'token')),
    scanned: TABLES_WITH_TOKENS.map((table) => max(table, 'token')),
    margin: ID_MARGIN,
  },
  { name: "'hf.end_number'", indexed: [LAST_END, LAST_NOTICE] },
  { name: "'hf.process_id'", indexed: [max('process', 'id'), max('crew', 'process_id')] },
  { name: identityOf('act'), indexed: [ofNewestJob('act', 'id')], scanned: [max('act', 'id')] },
  { name: identityOf('wakeup'), indexed: [LAST_WAKEUP] },
  ...['queue', 'event', 'lease_expiry', 'key_check'].map((table) => ({
    name: identityOf(table),
    indexed: [max(table, 'id')],
  })),
];

/**
 * The sequences that would issue a value that is in use. The rows come from a snapshot that is older than the reading
 * of the sequence, and that reading includes cached values, so concurrent calls cannot make a sequence seem behind.
 *
 * A sequence that was just set or restarted reports no value, and without SELECT only `nextval` reveals its position.
 * The role may have no privilege on the sequence of an identity column, because inserts need none.
 */
function lagging(valuesOf: (sequence: Sequence) => readonly string[]): string {
  const rows = SEQUENCES.map(
    (sequence) =>
      `(${sequence.name}::regclass, greatest(${valuesOf(sequence).join(', ')}), ${sequence.margin ?? MARGIN})`,
  );
  return `
select * from (values ${rows.join(',\n')}) s(id, highest, margin)
where case when highest is not null and has_sequence_privilege(id, 'usage')
  then coalesce(pg_sequence_last_value(id), nextval(id)) < highest end`;
}

export const LAGGING_SEQUENCES = `
select id::text as name, has_sequence_privilege(id, 'update') as may_set
from (${lagging(({ indexed }) => indexed)}) lagging order by name`;

/** Must run under `LOCK_SEQUENCES`, because a concurrent `setval` could move a sequence back. */
export const ADVANCE_SEQUENCES = `
with lagging as materialized (${lagging(({ indexed, scanned = [] }) => [...indexed, ...scanned])})
select setval(id, greatest(nextval(id), highest) + margin) from lagging where has_sequence_privilege(id, 'update')`;

/** The lock that `protect_ids` takes. */
export const LOCK_SEQUENCES = "select pg_advisory_xact_lock('hf.last_incarnation'::regclass::oid::int4, 0)";

/**
 * Whether the tables were copied, which the rows cannot show if the newest jobs have been deleted. $1 is the server's
 * system identifier, and $2 whether this process has the store open. A new store can have the placeholder '0'. There
 * is no row for a role that cannot force `protect_ids`.
 */
export const COPY_FACTS = `
with ${THIS_SERVER}
select opened and cluster <> '0' and ${IS_ELSEWHERE} as is_moved,
  opened and (pg_sequence_last_value('hf.last_incarnation') is null or $2::boolean and ${SEQUENCES_WERE_RESET}) as is_reset
from hf.meta, here
where has_sequence_privilege('hf.last_incarnation', 'select, usage')
  and has_sequence_privilege(session_user, 'hf.job_number', 'usage')`;
