import type { EntryWrite, JobStore } from '@holdfast/contract';

const NASTY = `\u0000\u001b[2J\u202e'"\\ % _ \u{1f600}`;
const NAMESPACES = ['app', 'App', `app ${NASTY}`];

/** Creates eight entries with unusual keys, values and due times. One is rewritten, and a ninth is deleted. */
export async function createSampleEntries(store: JobStore): Promise<void> {
  const job = { queue: 'entries', name: 'n', payload: '1' };
  const writes: EntryWrite[] = [
    { namespace: 'app', key: 'rewritten', value: 'first', dueAtMs: 5, jobs: [job] },
    { namespace: 'app', key: 'deleted', value: 'gone' },
    { namespace: 'app', key: 'jobs', value: '', dueAtMs: 0, jobs: [job, job] },
    // UTF-16 and UTF-8 order these two keys differently.
    { namespace: 'app', key: '\uffff', value: NASTY, dueAtMs: 4_000_000_000_000 },
    { namespace: 'app', key: '\u{1f600}', value: 'x'.repeat(1024 * 1024) },
    { namespace: 'app', key: 'jobs ', value: 'trailing space' },
    { namespace: 'app', key: NASTY, value: 'key' },
    { namespace: 'App', key: 'jobs', value: 'another namespace' },
    { namespace: `app ${NASTY}`, key: 'jobs', value: 'a third namespace' },
  ];
  await store.commit({ writes });
  await store.commit({
    writes: [
      { namespace: 'app', key: 'rewritten', value: 'second' },
      { namespace: 'app', key: 'deleted', value: null },
    ],
  });
}

/** The entries of the sample namespaces, without the versions, which tools need not keep. */
export async function entriesOf(store: JobStore): Promise<object[]> {
  const pages = await Promise.all(NAMESPACES.map((namespace) => store.entries({ namespace, prefix: '', limit: 1000 })));
  return pages.flatMap(({ entries }, index) => entries.map(({ version: _, ...entry }) => ({ index, ...entry })));
}
