import { describe, expect, it } from 'vitest';
import { bodyOf } from './record-body.js';
import {
  descriptorOf,
  type HistoryName,
  historyEntry,
  RECORD_DESCRIPTORS,
  recordName,
  relink,
} from './record-descriptors.js';
import { CAUSE, RECORD, type RecordName } from './record-kinds.js';

const ID = 2 ** 40 + 7;
const LOCATION = 3 * 2 ** 32 + 320;

/** Has the fields of every kind of history entry. */
const FIELDS = {
  ...{ id: ID, token: 9, atMs: 1000, runAtMs: 2000, leaseMs: 30_000, worker: 'worker', attempt: 1, result: 'done' },
  ...{ cause: CAUSE.failed, error: { class: 'Error', message: 'failed' }, told: 0, progress: '50', lines: [] },
  ...{ actor: 'olga', reason: 'test', priority: 4, from: 'mail', to: 'files', outcome: 'dead' as const },
};

const HISTORY_NAMES = (Object.keys(RECORD) as RecordName[]).filter(
  (name): name is HistoryName => RECORD_DESCRIPTORS[name].history !== undefined,
);

describe.each(HISTORY_NAMES)('a history entry of kind %s', (name) => {
  const { decode, jobs, history } = RECORD_DESCRIPTORS[name];

  it('refers to its job, and is unchanged when reduced to that job', () => {
    const { kind, body } = historyEntry(name, FIELDS);
    expect(recordName(kind)).toBe(name);
    expect([...jobs(bodyOf(body))]).toMatchObject([{ id: ID }]);
    expect(history?.extract(bodyOf(body), ID)).toEqual(body);
  });

  it('changes only its history link when it is relinked', () => {
    const { kind, body } = historyEntry(name, FIELDS);
    const record = { kind, ...bodyOf(body) };
    const before = JSON.stringify(decode(record));
    expect(before).toContain('"previous":0');
    relink(record, (id) => (id === ID ? LOCATION : 1));
    expect(JSON.stringify(decode(record))).toBe(before.replace('"previous":0', `"previous":${LOCATION}`));
  });
});

it('has no descriptor for an unknown kind', () => {
  expect([recordName(200), descriptorOf(200)]).toEqual([undefined, undefined]);
});
