import type { CommitJob, Decision, Entry, GroupDefaults, JobId, LeasedJob } from '@holdfast/contract';
import { NOTICES_NAMESPACE, type Notice, parseNotice } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, JOB, present, type TestGroup } from '../../fixture.js';
import { EntryFixture } from '../entries/entry-fixture.js';
import { LimitFixture } from '../limits/limit-fixture.js';

export const BY = { actor: 'olga' };
export const HOUR_MS = 3_600_000;
export const DEPENDENCY_DEAD = { class: 'DependencyDead', message: 'fetch is dead' };

/** Shorthands for the suspended jobs, decisions and notices of the store under test. */
export class FlowFixture {
  readonly entries: EntryFixture;
  readonly #fixture: Fixture;

  constructor(fixture: Fixture) {
    this.#fixture = fixture;
    this.entries = new EntryFixture(fixture);
  }

  /** Enqueues a job in a commit. */
  async add(job: Partial<CommitJob>): Promise<JobId> {
    const [written] = await this.entries.write([{ key: 'jobs', jobs: [{ ...JOB, ...job }] }]);
    return present(written?.jobIds[0]);
  }

  suspended(job: Partial<CommitJob> = {}): Promise<JobId> {
    return this.add({ ...job, suspended: true });
  }

  /** Stores a suspended job, and makes it dead by a decision. */
  async failed(job?: Partial<CommitJob>): Promise<JobId> {
    const id = await this.suspended(job);
    await this.decide('fail', id);
    return id;
  }

  /** Enqueues a job with the tag and claims it. */
  async leased(noticeTag: string, job: Partial<CommitJob> = {}, leaseMs: number = HOUR_MS): Promise<LeasedJob> {
    const id = await this.add({ ...job, noticeTag });
    const leased = await this.#fixture.claimOne({ queues: [job.queue ?? JOB.queue], leaseMs });
    expect(leased.id).toBe(id);
    return leased;
  }

  /** Commits the same decision for each job. */
  async decide(to: Decision['to'], ...ids: JobId[]): Promise<void> {
    const decide = ids.map((id): Decision => (to === 'fail' ? { id, to, error: DEPENDENCY_DEAD } : { id, to }));
    await this.entries.write([{ key: 'decided' }], { decide });
  }

  /** The state of each job, or `suspended`. */
  states(...ids: JobId[]): Promise<string[]> {
    return Promise.all(
      ids.map(async (id) => {
        const job = await this.#fixture.store.job(id);
        return job?.suspended ? 'suspended' : (job?.state ?? 'missing');
      }),
    );
  }

  /** Makes the groups of the default queue ordered. Skips the test if the store has no limits. */
  orderGroups(defaults: GroupDefaults = {}): Promise<void> {
    return new LimitFixture(this.#fixture).limitGroups({ ordered: true, ...defaults });
  }

  async noticeEntries(): Promise<readonly Entry[]> {
    return (await this.entries.list({ namespace: NOTICES_NAMESPACE })).entries;
  }

  async notices(): Promise<Notice[]> {
    return (await this.noticeEntries()).map(({ value }) => present(parseNotice(value)));
  }

  /** The events of each tag in key order, separated by spaces. The order between jobs is up to the store. */
  async noticed(): Promise<Record<string, string>> {
    const events: Record<string, string> = {};
    for (const { tag, event } of await this.notices()) events[tag] = `${events[tag] ?? ''} ${event}`.trim();
    return events;
  }

  /** Deletes all notices, as a coordinator does. */
  async deleteNotices(): Promise<void> {
    const deletion = ({ key, version }: Entry) => ({
      namespace: NOTICES_NAMESPACE,
      key,
      value: null,
      ifVersion: version,
    });
    await this.entries.write((await this.noticeEntries()).map(deletion));
  }
}

/** Makes a group of tests that also receive a `FlowFixture`, and are skipped without `capabilities.endNotices`. */
export function flowTests(
  tests: Readonly<Record<string, (flows: FlowFixture, fixture: Fixture) => Promise<void>>>,
): TestGroup {
  return Object.fromEntries(
    Object.entries(tests).map(([title, test]) => [
      title,
      (fixture) => {
        return test(new FlowFixture(fixture), fixture);
      },
    ]),
  );
}
