import type { Clock, Entry, EntryPage, EntryQuery } from '@holdfast/contract';
import { takeEntryPage } from '@holdfast/contract/internal';
import { formatId, formatToken } from '../../identity.js';
import type { RecordSource } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { decodeEntry } from '../../state/records/entry-record.js';
import type { Done } from '../engine-calls.js';
import { readRejection } from '../engine-failure.js';
import { decodingAt } from '../recovery/corrupt-record.js';

export interface EntrySources {
  readonly table: JobTable;
  readonly log: RecordSource;
  readonly clock: Clock;
  readonly storeTag: string;
}

/** Runs a query now, and returns the arguments for its callback. An unreadable record fails only this query. */
export function readEntries(sources: EntrySources, query: EntryQuery): Parameters<Done<EntryPage>> {
  try {
    return [undefined, entryPage(sources, query)];
  } catch (error) {
    return [readRejection(error, `the entries of ${query.namespace}`), undefined];
  }
}

function entryPage(sources: EntrySources, query: EntryQuery): EntryPage {
  const index = sources.table.entries.namespace(query.namespace);
  const nowMs = sources.clock.now();
  const page = (slots: Iterable<number> | undefined, limit: number) => ({
    ...takeEntryPage(entriesIn(sources, slots ?? []), limit),
    nowMs,
  });
  if ('keys' in query) {
    const slots = query.keys.flatMap((key) => index?.find(key) ?? []);
    return page(slots, slots.length);
  }
  if ('due' in query) {
    const nextDueAtMs = index?.nextDueAtMs(nowMs);
    return { ...page(index?.dueAt(nowMs), query.limit), ...(nextDueAtMs !== undefined && { nextDueAtMs }) };
  }
  const total = query.count && { total: index?.countWithPrefix(query.prefix) ?? 0 };
  return { ...page(index?.withPrefix(query), query.limit), ...total };
}

function* entriesIn({ table, log, storeTag }: EntrySources, slots: Iterable<number>): Generator<Entry, void> {
  const { rows } = table.entries;
  for (const slot of slots) {
    const record = log.readRecord(rows.location[slot]!, rows.recordBytes[slot]!);
    const { key, value, version, dueAtMs, jobIds } = decodingAt(record.location, () => decodeEntry(record));
    const entry = { key, value, version: formatToken(version), jobIds: jobIds.map((id) => formatId(storeTag, id)) };
    yield dueAtMs === undefined ? entry : { ...entry, dueAtMs };
  }
}
