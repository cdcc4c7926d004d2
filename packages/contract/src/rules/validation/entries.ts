import type { Commit, CommitJob, Decision, EntryQuery, EntryWrite, JobMark } from '../../entries.js';
import { InvalidArgumentError, InvalidJobError } from '../../errors.js';
import type { JobId } from '../../job.js';
import { mustBe } from '../../messages.js';
import { STORE_LIMITS as LIMITS } from '../bounds.js';
import { LIMITS_NAMESPACE } from '../limiting/limit-keys.js';
import { checkedRetention } from '../retention.js';
import { RETENTION_NAMESPACE } from '../stored-retention.js';
import { checkBoolean, checkedActor, checkInteger, checkOneOf, checkText, checkTextOrEmpty } from './calls.js';
import { parseLimitEntry } from './limit-settings.js';
import { checkNewJobs } from './new-jobs.js';
import { checkObject, checkOptions } from './options.js';
import { shortened } from './settling.js';
import { bytesBeyond } from './text.js';

/** Each function throws an InvalidArgumentError that names the argument. Those that return a value return a copy. */

const WRITE_KEYS = ['namespace', 'key', 'value', 'dueAtMs', 'ifVersion', 'jobs'] satisfies (keyof EntryWrite)[];
const VERSION_BYTES_MAX = 100;
const NOTICE_TAG = new RegExp(`^[!-~]{1,${LIMITS.noticeTagBytesMax}}$`);
const DECISIONS: readonly Decision['to'][] = ['resume', 'suspend', 'cancel', 'fail'];
const MARK_STATES: readonly JobMark['state'][] = ['working', 'waiting'];

export function checkNamespace(argument: string, namespace: string): void {
  checkText(argument, namespace, LIMITS.entryNamespaceBytesMax);
}

export function checkedEntryQuery(query: EntryQuery): EntryQuery {
  checkObject('query', query);
  checkNamespace('query.namespace', query.namespace);
  if ('keys' in query) {
    checkOptions('query', query, ['namespace', 'keys']);
    checkList('query.keys', query.keys, 0);
    for (const [index, key] of query.keys.entries()) checkText(`query.keys[${index}]`, key, LIMITS.entryKeyBytesMax);
    return { namespace: query.namespace, keys: [...new Set(query.keys)] };
  }
  checkInteger('query.limit', query.limit, 1, LIMITS.entriesMax);
  if ('due' in query) {
    checkOptions('query', query, ['namespace', 'due', 'limit']);
    if (query.due !== true) throw new InvalidArgumentError('query.due', query.due, 'true');
    return { ...query };
  }
  checkOptions('query', query, ['namespace', 'prefix', 'limit', 'after', 'descending', 'count']);
  checkTextOrEmpty('query.prefix', query.prefix, LIMITS.entryKeyBytesMax);
  if (query.after !== undefined) checkText('query.after', query.after, LIMITS.entryKeyBytesMax);
  checkBoolean('query.descending', query.descending);
  checkBoolean('query.count', query.count);
  return { ...query };
}

/**
 * The jobs are validated but not copied.
 * @throws InvalidJobError with the job's index among all jobs of the commit
 */
export function checkedCommit(change: Commit): Commit {
  checkOptions('commit', change, ['writes', 'cancel', 'decide', 'moveToBack', 'mark', 'essential']);
  checkList('commit.writes', change.writes, 1);
  const writes = Array.from(change.writes, (write, index) => checkedWrite(`commit.writes[${index}]`, write));
  checkDistinct(writes);
  const bytes = bytesBeyond(writes, ({ value }) => value ?? undefined, LIMITS.commitBytesMax);
  if (bytes !== undefined) {
    throw new InvalidArgumentError('The total size in bytes of the values', bytes, `at most ${LIMITS.commitBytesMax}`);
  }
  const jobs = jobsOfCommit({ writes });
  checkNewJobs(jobs);
  for (const [index, job] of jobs.entries()) checkCommitJob(job, index);
  const { cancel, decide, moveToBack, mark, essential } = change;
  checkBoolean('commit.essential', essential);
  const checked = {
    writes,
    ...(essential && { essential }),
    ...(mark !== undefined && { mark: checkedMark(mark) }),
    ...(decide !== undefined && { decide: checkedDecisions(decide) }),
    ...(moveToBack !== undefined && { moveToBack: [...new Set(checkedJobIds('commit.moveToBack', moveToBack))] }),
  };
  if (cancel === undefined) return checked;
  checkOptions('commit.cancel', cancel, ['ids', 'by']);
  const ids = [...new Set(checkedJobIds('commit.cancel.ids', cancel.ids))];
  return { ...checked, cancel: { ids, by: checkedActor(cancel.by) } };
}

/** Checks the additional rules for a validated commit within the application's transaction. */
export function checkCommitInTransaction({ writes, cancel, decide, moveToBack, mark }: Commit): void {
  const onlyCreates = writes.every(({ ifVersion, value }) => ifVersion === null && value !== null);
  if (onlyCreates && (cancel ?? decide ?? moveToBack ?? mark) === undefined) return;
  throw new InvalidArgumentError(
    'commit.transaction',
    'A commit within a transaction can only create entries. Set ifVersion to null, and pass only writes.',
  );
}

/** The jobs of a commit, in the order in which they are enqueued. */
export function jobsOfCommit({ writes }: Pick<Commit, 'writes'>): CommitJob[] {
  return writes.flatMap(({ jobs }) => jobs ?? []);
}

/** Any string passes: an id that the store did not issue is unknown, not invalid. */
export function checkedJobIds(argument: string, ids: readonly JobId[]): JobId[] {
  checkList(argument, ids, 0);
  return Array.from(ids, (id, index) => {
    if (typeof id !== 'string') throw new InvalidArgumentError(`${argument}[${index}]`, id, 'a job id');
    return id;
  });
}

/** Checks what a job in a commit may have in addition to a `NewJob`, or may not have. @throws InvalidJobError */
export function checkCommitJob({ dedupe, suspended, noticeTag }: Partial<CommitJob>, index: number): void {
  if (dedupe !== undefined) throw new InvalidJobError(index, 'dedupe', 'is not allowed in a commit');
  if (suspended !== undefined && suspended !== true) {
    throw new InvalidJobError(index, 'suspended', mustBe('true or omitted', suspended));
  }
  if (noticeTag === undefined || (typeof noticeTag === 'string' && NOTICE_TAG.test(noticeTag))) return;
  const allowed = `1 to ${LIMITS.noticeTagBytesMax} printable ASCII characters without spaces`;
  throw new InvalidJobError(index, 'noticeTag', mustBe(allowed, noticeTag));
}

function checkedDecisions(decisions: readonly Decision[]): Decision[] {
  checkList('commit.decide', decisions, 0);
  const seen = new Set<JobId>();
  return Array.from(decisions, (decision, index): Decision => {
    const argument = `commit.decide[${index}]`;
    checkOptions(argument, decision, decision?.to === 'fail' ? ['id', 'to', 'error'] : ['id', 'to']);
    const { id, to } = decision;
    if (typeof id !== 'string' || seen.add(id).size === index) {
      throw new InvalidArgumentError(`${argument}.id`, id, 'a job id that no other decision has');
    }
    checkOneOf(`${argument}.to`, to, DECISIONS);
    return to === 'fail' ? { id, to, error: shortened(decision.error) } : { id, to };
  });
}

function checkedMark(mark: JobMark): JobMark {
  checkOptions('commit.mark', mark, ['id', 'token', 'state']);
  const { id, token, state } = mark;
  if (typeof id !== 'string') throw new InvalidArgumentError('commit.mark.id', id, 'a job id');
  if (typeof token !== 'string') throw new InvalidArgumentError('commit.mark.token', token, 'a lease token');
  checkOneOf('commit.mark.state', state, MARK_STATES);
  return { id, token, state };
}

/** A store could not open with an entry that it cannot parse. */
function checkRetentionEntry(argument: string, value: string): void {
  try {
    checkedRetention(JSON.parse(value), argument);
  } catch (error) {
    throw error instanceof SyntaxError ? new InvalidArgumentError(argument, value, 'retention options as JSON') : error;
  }
}

function checkedWrite(argument: string, write: EntryWrite): EntryWrite {
  checkOptions(argument, write, WRITE_KEYS);
  const { value, dueAtMs, ifVersion, jobs } = write;
  checkNamespace(`${argument}.namespace`, write.namespace);
  checkText(`${argument}.key`, write.key, LIMITS.entryKeyBytesMax);
  if (value !== null) checkTextOrEmpty(`${argument}.value`, value, LIMITS.entryValueBytesMax);
  else if (dueAtMs !== undefined || jobs !== undefined) {
    throw new InvalidArgumentError(argument, `${argument} deletes its entry, so it cannot have dueAtMs or jobs.`);
  }
  if (value !== null && write.namespace === LIMITS_NAMESPACE) parseLimitEntry(write.key, value);
  if (value !== null && write.namespace === RETENTION_NAMESPACE) checkRetentionEntry(`${argument}.value`, value);
  if (dueAtMs !== undefined) checkInteger(`${argument}.dueAtMs`, dueAtMs, 0, LIMITS.runAtMsMax);
  if (ifVersion !== undefined && ifVersion !== null) checkText(`${argument}.ifVersion`, ifVersion, VERSION_BYTES_MAX);
  if (jobs === undefined) return { ...write };
  checkList(`${argument}.jobs`, jobs, 0);
  return { ...write, jobs: [...jobs] };
}

function checkDistinct(writes: readonly EntryWrite[]): void {
  const seen = new Set<string>();
  for (const [index, { namespace, key }] of writes.entries()) {
    if (seen.add(`${namespace.length} ${namespace}${key}`).size > index) continue;
    throw new InvalidArgumentError(`commit.writes[${index}].key`, key, 'different from the keys of the other writes');
  }
}

function checkList(argument: string, list: readonly unknown[], lengthMin: number): void {
  if (!Array.isArray(list)) throw new InvalidArgumentError(argument, list, 'an array');
  checkInteger(`${argument}.length`, list.length, lengthMin, LIMITS.entriesMax);
}
