import type { IdleQueue, JobId, LeasesResponse, QueueSummary, WhyReason } from '@holdfast/contract';
import { isInternalQueue, STORE_LIMITS } from '@holdfast/contract/internal';
import { type IncidentQuery, readLeaseExpiries } from '../../history/incidents/incident-table.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { findStalledJob, firstOfEachName } from '../warnings/stalled-jobs.js';
import type { JobListParts } from './job-list.js';
import type { LimitReader } from './limit-reader.js';
import { ProcessReader } from './process-reader.js';
import type { QueueSnapshots } from './queue-snapshots.js';
import { SharedQueries } from './shared-queries.js';
import { whyFacts, whyNotRunning } from './why-not-running.js';

const LEASES_SHOWN_MAX = 1000;
const IDLE_QUEUES_MAX = 10;
const IDLE_QUEUES_SHARED_MS = 2000;
const IDLE_QUEUES_SHARED_MS_MAX = 8000;
/** While one of these holds a job, it does not matter whether a worker could run it. */
const DECISIVE: readonly WhyReason['kind'][] = ['storeDown', 'queuePaused', 'groupPaused', 'behindInGroup'];
/** These only describe a job's place in its queue. */
const PLACES: readonly WhyReason['kind'][] = ['next', 'behind', 'awaitsTurn'];

type Idleness = Pick<LeasesResponse, 'idleQueues' | 'omittedIdleQueues'>;

interface LeaseReaderParts extends Pick<JobListParts, 'store' | 'redaction' | 'redacted' | 'clock'> {
  readonly queues: QueueSnapshots;
  readonly limits: LimitReader;
}

/** Reads the active and the lost leases of the application's queues, and explains why there are none. */
export class LeaseReader {
  readonly #parts: LeaseReaderParts;
  readonly #idleness: SharedQueries<Idleness>;

  constructor(parts: LeaseReaderParts) {
    this.#parts = parts;
    this.#idleness = new SharedQueries(parts.clock, IDLE_QUEUES_SHARED_MS, IDLE_QUEUES_SHARED_MS_MAX);
  }

  async show(range: IncidentQuery = {}): Promise<Omit<LeasesResponse, 'serverTimeMs'>> {
    const { store, redacted, queues } = this.#parts;
    const [all, lost, { shown }] = await Promise.all([
      store.leases(LEASES_SHOWN_MAX),
      this.lost(range),
      queues.shared(),
    ]);
    const leases = await redacted.leases(all.filter(({ queue }) => !isInternalQueue(queue)));
    const total = all.length < LEASES_SHOWN_MAX ? leases.length : Math.max(leases.length, shown.totals.counts.leased);
    const idleness =
      total > 0 || shown.totals.counts.ready === 0
        ? { idleQueues: [], omittedIdleQueues: 0 }
        : await this.#idleness.get(String(queues.generation), () => this.#explainIdleness());
    return { leases, total, ...lost, ...idleness };
  }

  async lost(range: IncidentQuery): Promise<Pick<LeasesResponse, 'expiries' | 'moreExpiries'>> {
    const { store, clock } = this.#parts;
    const { leaseExpiriesKept, interruptedLeasesKept } = STORE_LIMITS;
    const [expired, interrupted] = await Promise.all([
      readLeaseExpiries(store, { ...range, limit: leaseExpiriesKept }),
      readLeaseExpiries(store, { ...range, limit: interruptedLeasesKept }, 'leaseInterrupted'),
    ]);
    return {
      expiries: await new ProcessReader(store, clock).explain([...expired, ...interrupted]),
      moreExpiries: expired.length === leaseExpiriesKept || interrupted.length === interruptedLeasesKept,
    };
  }

  async #explainIdleness(): Promise<Idleness> {
    // The result is reused, so it must not be based on a snapshot from before the last job stopped running.
    const { shown } = await this.#parts.queues.fresh();
    const waiting = shown.queues
      .filter(({ counts }) => counts.ready > 0)
      .sort((one, other) => Number(!other.paused) - Number(!one.paused) || other.counts.ready - one.counts.ready);
    const listed = waiting.slice(0, IDLE_QUEUES_MAX);
    const explained = await mapInBatches(listed, (summary) => this.#explainQueue(summary));
    return { idleQueues: explained.flat(), omittedIdleQueues: waiting.length - listed.length };
  }

  /** Examines the jobs that the alert for an idle queue would, and the newest, which may wait as intended. */
  async #explainQueue(summary: QueueSummary): Promise<IdleQueue[]> {
    const { store, clock } = this.#parts;
    const { name: queue, counts } = summary;
    const [stalled, newest] = await Promise.all([
      findStalledJob(store, summary, clock.now()),
      store.browse({ queue, state: 'ready' }, { limit: 1 }),
    ]);
    if (newest.rows.length === 0) return [];
    const holds = new Map<string, IdleQueue['holds'][number]>();
    for (const { id: jobId, name } of [...firstOfEachName(stalled?.jobs ?? []), ...newest.rows]) {
      for (const reason of await this.#holdsOf(jobId)) {
        const isOfName = reason.kind === 'noHandler' && reason.queueWorkers > 0;
        holds.getOrInsert(isOfName ? `${reason.kind} ${name}` : reason.kind, { jobId, name, reason });
      }
    }
    return [{ queue, ready: counts.ready, holds: [...holds.values()] }];
  }

  async #holdsOf(id: JobId): Promise<WhyReason[]> {
    const { store, redaction, redacted, limits, clock } = this.#parts;
    const job = await store.job(id);
    if (job?.state !== 'ready') return [];
    const facts = await whyFacts(store, limits, job, clock.now());
    const safe = redaction.job(job).job;
    const reasons = whyNotRunning(safe, { ...facts, limits: redacted.limitReasons(facts.limits, safe) }).filter(
      // If the first job of a group is ready, whatever holds that one holds the group.
      (reason) => !PLACES.includes(reason.kind) && (reason.kind !== 'behindInGroup' || reason.jobState !== 'ready'),
    );
    const decisive = reasons.find(({ kind }) => DECISIVE.includes(kind));
    return decisive === undefined ? reasons : [decisive];
  }
}
