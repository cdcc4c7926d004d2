import { randomUUID } from 'node:crypto';
import {
  type Clock,
  type EnqueueBody,
  type Enqueued,
  HoldfastError,
  type ImportReport,
  type JobId,
  type JobStore,
  type NewJob,
} from '@holdfast/contract';
import { checkNewJobs, checkText, STORE_LIMITS } from '@holdfast/contract/internal';
import type { ImportSource } from '../../job-files/import-lines.js';
import { type JobOptions, jobWith } from '../../job-options/job-options.js';
import { readRules } from '../../queue-settings/rules/rule-table.js';
import type { ActingPerson } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { createdOutcome } from '../audit/entry-parts.js';
import { requestKey } from '../audit/request-key.js';
import type { EnqueueTargets } from '../checks/enqueue-targets.js';
import { checkQueueName, type NamedQueue, rejectInternalQueue } from '../checks/queue-names.js';
import type { SimilarNames, TypedNames } from '../checks/similar-names.js';
import { parseTypedPayload } from '../checks/typed-payload.js';
import { type ImportOptions, prepareImport } from '../importing/import-jobs.js';

/** The number of combinations of queue, name and group that an import checks for near misses. */
const CHECKED_NAMES_MAX = 50;

/** Enqueues jobs for a person. An invalid job is rejected before anything is written, even an audit entry. */
export class EnqueueActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;
  readonly #targets: EnqueueTargets;

  readonly #names: SimilarNames;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(
    store: JobStore,
    activity: ActivityLog,
    targets: EnqueueTargets,

    names: SimilarNames,
    clock: Pick<Clock, 'now'>,
  ) {
    this.#store = store;
    this.#activity = activity;
    this.#targets = targets;

    this.#names = names;
    this.#clock = clock;
  }

  /** Enqueues through the application's own `Queue`, with its schemas, codec and defaults. */
  async throughApplication(request: Omit<EnqueueBody, 'reason'>, by: ActingPerson): Promise<JobId> {
    const { requestId = randomUUID(), ...job } = request;
    const { queue, name, payload, ...options } = job;
    rejectInternalQueue(queue, 'queue');
    checkText('name', name, STORE_LIMITS.jobNameBytesMax);
    if (job.group !== undefined) checkText('group', job.group, STORE_LIMITS.groupBytesMax);
    const target = this.#targets.queueFor(queue, name);
    const value = parseTypedPayload(payload);
    // The `Queue` may not have seen the latest rules yet.
    await readRules(this.#store, queue);
    await target.draft(name, value).toJob(0, 'payload');

    // The entry's key includes the job, so that reusing an id for another job cannot overwrite the first entry.
    const entryKey = requestKey(by.actor, requestId, 'enqueue', JSON.stringify(job));
    const { begun, before } = await this.#activity.beginOnce(by, 'enqueue', { queue }, entryKey);
    const [earlierId] = before?.target.ids ?? [];
    if (earlierId !== undefined) return earlierId;

    const { id } = await target
      .enqueue(name, value, { ...options, requestId: requestKey(by.actor, requestId, 'enqueue') })
      .catch(async (error: unknown) => {
        // After any other error the job may exist, which is what an entry that stays `begun` means.
        if (error instanceof HoldfastError && error.outcome === 'rejected') {
          await this.#activity.end(begun, { status: 'failed', error: error.code });
        }
        throw error;
      });
    await this.#activity.end(begun, { status: 'done', target: { queue, ids: [id] } });
    return id;
  }

  /** Stores a job in any queue, with the rules that are known for it. @returns the store's result, and whether the queue is new */
  async encoded(
    { allowNewQueue, queue, name, payload, ...options }: Pick<NewJob, 'name' | 'payload'> & JobOptions & NamedQueue,
    by: ActingPerson,
  ): Promise<{ enqueued: Enqueued; isNew: boolean; warnings: string[] }> {
    const { isNew } = await checkQueueName(this.#store, { queue, allowNewQueue });
    const job = jobWith({ queue, name, payload }, options);
    checkNewJobs([job]);
    const warnings = await this.#names.warnings(job);
    const stored = await (await readRules(this.#store, queue)).apply(job);
    const run = async () => (await this.#store.enqueue([stored]))[0]!;
    const enqueued = await this.#activity.record(by, 'enqueue', { queue }, run, ({ id, outcome }) => ({
      target: { queue, ids: [id] },
      ...(outcome === 'duplicate' && { outcome: createdOutcome(0) }),
    }));
    return { enqueued, isNew, warnings };
  }

  /** Imports a JSON Lines file. The jobs of registered queues are validated by their schemas. */
  async import(
    source: ImportSource,
    options: Omit<ImportOptions, 'nowMs' | 'validate'>,
    by: ActingPerson,
  ): Promise<ImportReport> {
    const typed = new Map<string, TypedNames>();
    const { report, write } = await prepareImport(this.#store, source, {
      ...options,
      nowMs: this.#clock.now(),
      validate: async ({ queue, name, group }) => {
        if (typed.size < CHECKED_NAMES_MAX)
          typed.set(JSON.stringify([queue, name, group]), { queue, name, ...(group && { group }) });
      },
    });
    const warnings = [...(report.warnings ?? [])];
    for (const names of typed.values()) warnings.push(...(await this.#names.warnings(names)));
    const suggestions = warnings.length === 0 ? {} : { warnings: [...new Set(warnings)] };
    if (write === undefined) return { ...report, ...suggestions };
    const [only] = report.queues.length === 1 ? report.queues : [];
    const target = only === undefined ? {} : { queue: only.queue };
    const detailsOf = ({ created }: ImportReport) => ({ outcome: createdOutcome(created) });
    return { ...(await this.#activity.record(by, 'import', target, write, detailsOf)), ...suggestions };
  }
}
