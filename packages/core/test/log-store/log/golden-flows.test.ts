import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { crc32c } from '../../../src/log-store/log/format/crc32c.js';
import { DEPENDENCY_DEAD, decide, FLOW_ENDS, FLOW_TAGS, noticesOf } from '../model/flow-harness.js';
import { openFiles } from './golden-scenario.js';

/** Two runs of `flowSteps`. Compaction has rewritten the jobs and notices of the first. The process was killed. */
const GOLDEN = new URL('../../golden/flows-v1/', import.meta.url);
const FILES = new Map(
  readdirSync(GOLDEN)
    .sort()
    .map((name) => [name, readFileSync(new URL(name, GOLDEN))]),
);
const OPENED_AT_MS = 1_700_000_003_000;

it('has unmodified golden files', () => {
  expect(crc32c(Buffer.concat([...FILES.values()])).toString(16)).toBe('7534b478');
});

describe.each([1, 20])('the jobs from id %i', (firstId) => {
  const idOf = (tag: keyof typeof FLOW_ENDS) => firstId + FLOW_TAGS.indexOf(tag);

  it('have their states, tags and causes', () => {
    const harness = openFiles(FILES, OPENED_AT_MS);
    const jobs = FLOW_TAGS.flatMap((tag) => harness.job(idOf(tag)) ?? []);
    expect(Object.fromEntries(jobs.map(({ noticeTag, state }) => [noticeTag, state]))).toEqual(FLOW_ENDS);
    expect(jobs.filter((job) => job.suspended).map((job) => job.noticeTag)).toEqual(['suspendedAgain', 'transferred']);
    expect(harness.job(idOf('failed'))).toMatchObject({ attempts: 0, lastError: DEPENDENCY_DEAD });
    expect(harness.job(idOf('dependency'))?.cancelCause).toBe('dependency');
  });

  it('can be decided, which adds a notice behind the stored ones', () => {
    const harness = openFiles(FILES, OPENED_AT_MS);
    decide(harness, 'resume', idOf('failed'));
    const notices = noticesOf(harness);
    expect(notices).toHaveLength(33);
    expect(notices[0]).toMatchObject({ tag: 'acked', event: 'completed', result: 'größe' });
    expect(notices.at(-1)).toMatchObject({ tag: 'failed', event: 'revived' });
  });
});
