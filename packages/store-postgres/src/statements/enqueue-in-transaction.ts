import { types } from 'node:util';
import type { NewJobRow } from '@holdfast/sql-store';
import type { NewGroup } from '@holdfast/sql-store/internal';
import { MOMENT, NOW, STILL_OPEN } from '../sql/fragments.js';
import { COLUMNS, enqueueText } from './enqueue.js';
import { keysInUse, resultText } from './enqueue-if-new.js';
import { LOST_QUEUE_ARGUMENT } from './id-protection.js';
import { LOCK_NAMES_OF_CALLER } from './keys-and-requests.js';

/*
 * `ENQUEUE_IF_NEW` for one call in an application's transaction. Statements are not prepared there, and planning costs
 * more than running them, so each has only the parts that its call needs.
 */

/** A statement's parameters, which are collected while its text is built. */
class ParameterList {
  readonly values: unknown[];

  constructor(first: readonly unknown[]) {
    this.values = [...first];
  }

  /** Scalars are sent as text, because not every library passes numbers and booleans correctly. */
  add(value: unknown, type: string): string {
    if (value === null || value === undefined) return `null::${type}`;
    if (Array.isArray(value)) return `$${this.values.push(value)}::${type}`;
    const text = types.isUint8Array(value) ? `\\x${Buffer.from(value).toString('hex')}` : `${value}`;
    return `$${this.values.push(text)}::text::${type}`;
  }
}

/** A namespace, and names in it. */
export type LockValues = readonly [kind: number, names: readonly string[]];

/**
 * A condition that the transaction is open, that the call's keys and request id are unused, and that the request id
 * could be locked. The `case` keeps that lock out of an unrelated transaction.
 */
function isNew(
  { jobs, keyNames, requests: [request] }: NewGroup,
  [kind, [name]]: LockValues,
  parameters: ParameterList,
) {
  const conditions = [STILL_OPEN];
  if (keyNames.length === 1) {
    const { queue_id, dedupe_key } = jobs.find((job) => job.dedupe_key !== null)!;
    const isKey = `queue_id = ${parameters.add(queue_id, 'int4')} and key = ${parameters.add(dedupe_key, 'text')}`;
    conditions.push(`not exists (select from hf.key_holder where ${isKey})`);
    // With the comparison inside the subquery, the planner could scan the index of all open windows.
    conditions.push(`((select until_ms from hf.key_window where ${isKey}) > ${NOW}) is not true`);
  } else if (keyNames.length > 1) {
    const [queueIds, keys] = [jobs.map((job) => job.queue_id), jobs.map((job) => job.dedupe_key)];
    conditions.push(`not exists (${keysInUse(parameters.add(queueIds, 'int4[]'), parameters.add(keys, 'text[]'))})`);
  }
  if (request === undefined) return conditions.join(' and ');
  conditions.push(`not exists (select from hf.request where id = ${parameters.add(request.id, 'text')})`);
  const lock = `pg_try_advisory_xact_lock(hashtextextended(${parameters.add(name, 'text')}, ${kind}))`;
  return `(select case when ${conditions.join(' and ')} then ${lock} end)`;
}

/** Only a commit sets the last two columns. */
const OPTION_COLUMNS = COLUMNS.filter(([name]) => name !== 'suspended' && name !== 'notice_tag');

/** Locks and stores a call of one job if it is new, and otherwise returns no rows. See `readFeatures`. */
export function enqueueWithOptionsText(group: NewGroup, [, [requestLock]]: LockValues, [, [keyLock]]: LockValues) {
  const job = group.jobs[0]!;
  const [request] = group.requests;
  const parameters = new ParameterList([]);
  const columns = OPTION_COLUMNS.map(([name, type]) => parameters.add(job[name], type));
  const names = [keyLock, request?.id, requestLock, request?.fingerprint, request && group.idPrefix];
  const all = [...columns, ...names.map((name) => parameters.add(name, 'text')), LOST_QUEUE_ARGUMENT];
  const text = `
select drawn as number, ${columns[0]} as queue_id, waits_ms from hf.enqueue_with_options_v2(${all.join(', ')})
where ${STILL_OPEN}`;
  return { text, values: parameters.values };
}

/**
 * Locks the dedupe keys of a call that seems to be new, and otherwise returns no rows. It waits for them in the usual
 * order, because a transaction cannot release the locks that `TRY_LOCK_ALL` would take out of order.
 */
export function lockIfNewText(group: NewGroup, requestLock: LockValues, keyLocks: LockValues) {
  const parameters = new ParameterList(keyLocks);
  const text = LOCK_NAMES_OF_CALLER.replace(STILL_OPEN, () => isNew(group, requestLock, parameters));
  return { text: `with ${MOMENT}${text}`, values: parameters.values };
}

/**
 * Stores a call that is new, and otherwise returns no rows. An earlier statement must have locked its dedupe keys.
 * @param columns the parameters of `ENQUEUE`
 */
export function storeIfNewText(group: NewGroup, requestLock: LockValues, columns: readonly unknown[]) {
  const { jobs, keyNames } = group;
  const isSingle = jobs.length === 1 && jobs[0]!.payload_bytes === null;
  const parameters = new ParameterList(isSingle ? [[jobs[0]!.queue_id]] : columns);
  const text = enqueueText(keyNames.length > 0, {
    jobs,
    ...(isSingle && { input: singleInput(jobs[0]!, parameters) }),
    condition: isNew(group, requestLock, parameters),
    firstWrite: recordRequest(group, parameters),
  });
  return { text, values: parameters.values };
}

/** The queue id comes from $1, which would otherwise be unused, and so invalid, on a schema without id protection. */
function singleInput(job: NewJobRow, parameters: ParameterList): string {
  const columns = COLUMNS.map(
    ([name, type]) => `${name === 'queue_id' ? '($1::int4[])[1]' : parameters.add(job[name], type)} as ${name}`,
  );
  return `select 1 as ord, ${columns.join(', ')}`;
}

/**
 * The statement's snapshot is older than the request's lock, so the primary key decides. Above READ COMMITTED,
 * a conflict with a row that the transaction cannot see is a serialization failure.
 */
function recordRequest({ requests: [request], idPrefix }: NewGroup, parameters: ParameterList): string | undefined {
  if (request === undefined) return undefined;
  const [id, fingerprint, prefix] = [request.id, request.fingerprint, idPrefix].map((text) =>
    parameters.add(text, 'text'),
  );
  return `
  insert into hf.request (id, fingerprint, at_ms, jobs, answer)
  select ${id}, ${fingerprint}, ${NOW}, count(*), '[' || string_agg(${resultText(prefix!)}, ',' order by n.ord) || ']'
  from drawn n having count(*) > 0 on conflict (id) do nothing returning 1`;
}
