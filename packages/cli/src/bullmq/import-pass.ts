import type { JobStore, NewJob } from '@holdfast/contract';
import { checkNewJobs, isInternalQueue, STORE_LIMITS, textProblem } from '@holdfast/contract/internal';
import { hasPublishedRules, type QueueRules, readRules } from '@holdfast/core/internal';
import type { CommandContext } from '../command-context.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import { type ConvertedJob, convertJob, digestOf, headersOf, isFromScheduler, schedulerKeyOf } from './convert-job.js';
import { ImportJournal, keyHeldText } from './import-journal.js';
import { type BullmqReport, emptyReport, type QueueReport } from './import-report.js';
import { scheduledDecorator } from './scheduled-decorator.js';
import { type SourceJob, type SourceQueue, type SourceState, UNFINISHED } from './source-queue.js';

export const IMPORT_REASON = 'Imported from BullMQ';
const LISTED_PER_QUEUE = 1000;
const NO_JOBS = { ready: 0, scheduled: 0, dead: 0, importedBefore: 0, leftBehind: 0, fromSchedulers: 0 };

/** Reads and validates every job once, and stores it unless this is a dry run. */
export class ImportPass {
  readonly report: BullmqReport;
  readonly #store: JobStore;
  readonly #context: CommandContext;
  /** For each scheduler of the current queue, its job that would run last. A running one may have changed its data. */
  readonly #pending = new Map<string | undefined, SourceJob['fields']>();
  #read = 0;
  #total = 0;

  constructor(store: JobStore, context: CommandContext, { dryRun }: { readonly dryRun: boolean }) {
    this.#store = store;
    this.#context = context;
    this.report = emptyReport(dryRun);
  }

  /** @param targets by the name of a source, the queue that receives its jobs; by default, one of the same name */
  async run(sources: readonly SourceQueue[], targets?: ReadonlyMap<string, string>): Promise<BullmqReport> {
    for (const source of sources) this.#total += await source.count();
    for (const source of sources) await this.#importQueue(source, targets?.get(source.name) ?? source.name);
    return this.report;
  }

  async #importQueue(source: SourceQueue, target: string): Promise<void> {
    const queue = source.name;
    const writes = !this.report.dryRun;
    const by = commandUser(this.#context, IMPORT_REASON);
    const row = { queue, target, ...NO_JOBS, completed: await source.count(['completed']), paused: false };
    this.report.queues.push(row);
    if (isValidTarget(target) && !(await hasPublishedRules(this.#store, target))) {
      const problem = `No application has registered a processor for "${target}" in this store, so its jobs may never run.`;
      const advice = writes ? 'move the jobs in the dashboard, and next time use' : 'use';
      this.report.warnings.push(`${problem} If the queue has another name, ${advice} --queue ${queue}=<name>.`);
    }
    const journal = new ImportJournal(this.#store, source, { actor: by.actor, reason: IMPORT_REASON });
    await journal.load(writes);

    await this.#importState(source, 'failed', journal, row);
    // No job may be ready before the pause.
    if (!journal.pauseImported) {
      row.paused = isValidTarget(target) && (await source.isPaused());
      if (writes && row.paused)
        await actionsOn(this.#store, this.#context).queue.pause({ queue: target, allowNewQueue: true }, by);
      if (writes) await journal.markPauseImported();
    }
    for (const state of UNFINISHED) await this.#importState(source, state, journal, row);
    for (const [key, fields] of await source.schedulers()) {
      this.report.schedulers.push({ queue, key, decorator: scheduledDecorator(key, fields, this.#pending.get(key)) });
    }
    this.#pending.clear();
  }

  async #importState(source: SourceQueue, state: SourceState, journal: ImportJournal, row: QueueReport): Promise<void> {
    const failed = state === 'failed';
    const rules = await readRules(this.#store, row.target);
    const waiting = state === 'delayed' ? 'scheduled' : 'ready';
    for await (const jobs of source.batches(state)) {
      let batch = jobs.flatMap((job) => this.#convert(job, journal, row) ?? []);
      const leaveOut = (problems: readonly (string | undefined)[]) => {
        for (const [index, problem] of problems.entries()) if (problem) this.#leave(batch[index]!.source, problem, row);
        batch = batch.filter((_, index) => !problems[index]);
      };
      leaveOut(await Promise.all(batch.map((job) => this.#keyProblem(job))));
      const stored = await Promise.all(batch.map(({ job }) => withRules(rules, job)));
      batch = batch.map((one, index) => (typeof stored[index] === 'object' ? { ...one, job: stored[index] } : one));
      leaveOut(stored.map((job) => (typeof job === 'string' ? job : undefined)));
      if (!this.report.dryRun && batch.length > 0) leaveOut(await journal.store(batch, failed));
      row[failed ? 'dead' : waiting] += batch.length;
      this.report.imported += batch.length;
    }
  }

  /** @returns `undefined` after counting a job that is not to be stored */
  #convert(source: SourceJob, journal: ImportJournal, row: QueueReport): ConvertedJob | undefined {
    const doing = this.report.dryRun ? 'Checking' : 'Importing';
    this.#context.progress.reportCount(doing, ++this.#read, Math.max(this.#read, this.#total));
    const digest = digestOf(headersOf(source));
    if (journal.digests.has(digest)) row.importedBefore++;
    else if (source.state !== 'failed' && isFromScheduler(source)) {
      row.fromSchedulers++;
      this.#pending.set(schedulerKeyOf(source), source.fields);
    } else {
      const job = convertJob(row.target, source);
      if (typeof job !== 'string') {
        journal.digests.add(digest);
        return { source, digest, job };
      }
      this.#leave(source, job, row);
    }
    return undefined;
  }

  async #keyProblem({ job }: ConvertedJob): Promise<string | undefined> {
    const holder = job.dedupe && (await this.#store.keyHolder(job.queue, job.dedupe.key));
    return holder && keyHeldText(holder);
  }

  #leave({ id, state }: SourceJob, reason: string, row: QueueReport): void {
    this.report.leftBehind++;
    if (++row.leftBehind <= LISTED_PER_QUEUE) this.report.problems.push({ queue: row.queue, id, state, reason });
  }
}

export function isValidTarget(queue: string): boolean {
  return queue !== '' && !isInternalQueue(queue) && !textProblem(queue, STORE_LIMITS.queueNameBytesMax);
}

/** @returns the job as its queue stores it, or why it cannot */
async function withRules(rules: QueueRules, job: NewJob): Promise<NewJob | string> {
  try {
    const stored = await rules.apply(job);
    checkNewJobs([stored]);
    return stored;
  } catch {
    return "this command cannot encode its data with the queue's codec";
  }
}
