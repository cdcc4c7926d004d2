import {
  type Clock,
  type EntryWrite,
  JobAbortedError,
  type JobMark,
  type JobStore,
  type LeasedJob,
  StepUsageError,
} from '@holdfast/contract';
import { cutText, hashOf, identityOf, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { stateOf } from '../../flows/storage/current-states.js';
import { pageDeletions, readStored } from './read-steps.js';
import {
  CHECK_MS_MIN,
  FAILING_KEPT_MS,
  type FailingStep,
  type Head,
  hasCallback,
  hasEnded,
  recordWrite,
  STEP_LIMITS,
  type StepRecord,
} from './step-records.js';

/**
 * Completed steps move from the head to a page at this size, so that a write does not grow with the job. All pages of
 * a job then fit into the commit that deletes them.
 */
const PAGE_BYTES_MIN = 4608;
/** Leaves space in an entry for a head's other fields and completed steps. */
const ENTRY_BYTES_MAX = 1_000_000;
/** Keeps a commit within its limit of writes. Readers check each of these entries against its head. */
const FAILURE_WRITES_MAX = 100;

export interface StepChange {
  readonly step: StepRecord;
  /** Committed atomically with the step. */
  readonly writes?: readonly EntryWrite[];
  /** The view of the store to commit through. */
  readonly store?: JobStore | undefined;
}

/** Derives a change from a step's current record. It is called again after a conflict. */
export type StepPlan = (current: StepRecord | undefined) => StepChange | undefined | Promise<StepChange | undefined>;

/** Implemented by RunningJob. */
interface JournalRun {
  readonly leased: LeasedJob;
  readonly startedAtMs: number;
  noteSize(key: 'stepBytes', bytes: number): void;
}

interface Update {
  readonly name: string;
  readonly plan: StepPlan;
  resolve(): void;
  reject(error: unknown): void;
}

/** The recorded steps of one job, as one attempt sees and changes them. Concurrent updates share a commit. */
export class Journal {
  readonly identity: string;
  /** About how many bytes this attempt has written. */
  writtenBytes = 0;
  firstQueue: string;
  /** See `Head.workId`. */
  workId: string | undefined;
  /** See `Head.skipsStale`. */
  skipsStale: true | undefined;
  /** See `Head.retries`. */
  retries: number | undefined;
  /** How long this attempt ran under earlier leases. */
  earlierRunMs = 0;
  readonly #store: JobStore;
  readonly #clock: Clock;
  readonly #job: LeasedJob;
  readonly #run: JournalRun;
  readonly #pending: Update[] = [];
  #inHead = new Map<string, StepRecord>();
  #paged = new Map<string, StepRecord>();
  #pagedBytes = 0;
  #pages = 0;
  /** `Head.resets` at the first load. */
  #resets: number | undefined;
  #version: string | null = null;
  /** The store's time minus the monotonic time. */
  #offsetMs = 0;
  /** The store's time at the last load. */
  #loadedAtMs = 0;
  /** The mark that this attempt has stored. */
  #mark: JobMark['state'] | undefined;
  /** See `Head.latest`. */
  #latest: string | undefined;
  #mustFence = false;
  #isWriting = false;
  /** Set from the start of a commit until its effect is known. */
  #isStale = false;

  constructor(store: JobStore, clock: Clock, run: JournalRun) {
    const job = run.leased;
    this.#run = run;
    this.identity = identityOf(job);
    this.firstQueue = job.queue;
    this.#store = store;
    this.#clock = clock;
    this.#job = job;
  }

  /** An estimate of the store's time, which needs no read. */
  get nowMs(): number {
    return Math.round(this.#offsetMs + this.#clock.monotonicMs());
  }

  get hasHead(): boolean {
    return this.#version !== null;
  }

  get steps(): StepRecord[] {
    return [...this.#paged.values(), ...this.#inHead.values()];
  }

  get(name: string): StepRecord | undefined {
    return this.#inHead.get(name) ?? this.#paged.get(name);
  }

  /** Adopts what is stored. @throws JobAbortedError if a later lease or an operator has written, or the job is gone */
  async load(): Promise<void> {
    const { id, token } = this.#job;
    const { head, version, paged, nowMs } = await readStored(this.#store, id, this.identity);
    if (head === undefined ? await this.#wasDeleted(nowMs) : head.token > token)
      throw new JobAbortedError(id, 'leaseLost');
    this.#resets ??= head?.resets ?? 0;
    if ((head?.resets ?? 0) > this.#resets) throw new JobAbortedError(id, 'leaseLost');
    this.#offsetMs = nowMs - this.#clock.monotonicMs();
    this.#loadedAtMs = nowMs;
    this.#version = version;
    if (head === undefined) return;
    if (head.identity !== this.identity) {
      // The steps belong to a job that this one has replaced.
      await this.#store.commit({ writes: [this.#headWrite(0, []), ...pageDeletions(head)], essential: true });
      // If an erasure has deleted them first, the missing head does not mean that this job is gone.
      this.#version = null;
      return this.load();
    }
    this.workId = head.workId;
    this.retries = head.retries;
    this.skipsStale = head.skipsStale;
    this.firstQueue = head.queue ?? this.firstQueue;
    if (head.token !== token && head.run?.[0] === this.#job.attempt) this.earlierRunMs = head.run[1];
    this.#inHead = byName(head.steps);
    this.#paged = byName(paged);
    this.#pagedBytes = totalBytes(paged);
    this.#pages = head.pages;
    this.#latest = head.latest;
    this.#noteSize();
  }

  /**
   * Resolves once the planned change is durable. It is safe to repeat after a failure of the store.
   * @throws StepUsageError if the step does not fit, or the errors of `load`, the plan and the store
   */
  update(name: string, plan: StepPlan): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#pending.push({ name, plan, resolve, reject });
      if (!this.#isWriting) void this.#writePending();
    });
  }

  /** Stores this lease's token without changing a step, so that no earlier lease can record one. */
  fence(): Promise<void> {
    this.#mustFence = true;
    return this.update('', () => undefined);
  }

  /** Whether a missing head was deleted with its job. That of a young job cannot have been checked yet. */
  async #wasDeleted(nowMs: number): Promise<boolean> {
    const { id, enqueuedAtMs } = this.#job;
    return (
      this.#version !== null || (nowMs - enqueuedAtMs >= CHECK_MS_MIN && (await stateOf(this.#store, id)) === 'missing')
    );
  }

  /** A first write conflicts with the fence of an erasure only until the cleanup deletes that. */
  get #mayHaveMissedFence(): boolean {
    return !this.hasHead && this.nowMs - this.#loadedAtMs >= CHECK_MS_MIN;
  }

  async #writePending(): Promise<void> {
    this.#isWriting = true;
    while (this.#pending.length > 0) {
      const updates = new Set(this.#pending.splice(0));
      try {
        do {
          if (this.#isStale || this.#mayHaveMissedFence) await this.load();
          this.#isStale = false;
          await this.#write(updates);
        } while (this.#isStale);
        for (const { resolve } of updates) resolve();
      } catch (error) {
        for (const { reject } of updates) reject(error);
      }
    }
    this.#isWriting = false;
  }

  /** An update that fails is rejected and removed, and does not affect the others. */
  async #write(updates: Set<Update>): Promise<void> {
    const steps = new Map(this.#inHead);
    const changes: StepChange[] = [];
    for (const update of updates) {
      try {
        const planned = update.plan(steps.get(update.name) ?? this.#paged.get(update.name));
        // Async context tracking makes every needless `await` costly.
        const change = planned instanceof Promise ? await planned : planned;
        if (change === undefined) continue;
        this.#checkSize(change.step, steps);
        steps.set(update.name, change.step);
        changes.push(change);
      } catch (error) {
        updates.delete(update);
        update.reject(error);
      }
    }
    const latest = changes.at(-1);
    if (latest === undefined && !this.#mustFence) return;
    const latestName = latest?.step.name ?? this.#latest;
    const moved = takeCompleted(steps);
    const pages = toPages(moved);
    const writes = [
      this.#headWrite(this.#pages + pages.length, [...steps.values()], latestName),
      ...pages.map((page, index) => this.#pageWrite(this.#pages + index, page)),
      ...changes.flatMap((change) => change.writes ?? []),
      ...this.#failureWrites(changes),
    ];
    const mark = latest && this.#markAfter(changes);
    this.#isStale = true;
    const result = await (latest?.store ?? this.#store).commit({ writes, essential: true, ...(mark && { mark }) });
    if (result.outcome === 'conflict') return;
    this.#isStale = false;
    this.#mustFence = false;
    this.#latest = latestName;
    this.#version = result.written[0]!.version!;
    this.#mark = mark?.state ?? this.#mark;
    for (const { value } of writes) this.writtenBytes += value?.length ?? 0;
    this.#inHead = steps;
    this.#pages += pages.length;
    for (const step of moved) {
      this.#paged.set(step.name, step);
      this.#pagedBytes += bytesOf(step);
    }
    this.#noteSize();
  }

  #noteSize(): void {
    this.#run.noteSize('stepBytes', this.#pagedBytes + totalBytes([...this.#inHead.values()]));
  }

  /**
   * Returns `undefined` if the stored mark is still right. A job that has only waited has not started, and one without
   * completed work is `waiting`, because debouncing loses nothing by replacing it. A spawn counts as work from its
   * start, because a replacement would cancel its jobs.
   */
  #markAfter(changes: readonly StepChange[]): JobMark | undefined {
    const changed = changes.map(({ step }) => step);
    const isWaiting = changed.some((step) => step.state === 'waiting' && !hasCallback(step) && !hasSpawned(step));
    if (this.#mark === 'working' && !isWaiting) return undefined;
    const isWork = (step: StepRecord): boolean => hasCallback(step) || hasSpawned(step) || step.message !== undefined;
    const work = [...changed, ...this.steps].filter(isWork);
    const state = !isWaiting && work.some((step) => isCompleted(step) || hasSpawned(step)) ? 'working' : 'waiting';
    return work.length > 0 && state !== this.#mark ? { id: this.#job.id, token: this.#job.token, state } : undefined;
  }

  #failureWrites(changes: readonly StepChange[]): EntryWrite[] {
    const { id: jobId, queue } = this.#job;
    const failed = byName(changes.map(({ step }) => step).filter(({ failures }) => failures));
    return [...failed.values()].slice(0, FAILURE_WRITES_MAX).flatMap((step) => {
      const { name, state, failures = 0, error, startedAtMs, untilMs = 0 } = step;
      const key = stepKeys.failure(hashOf(jobId, this.identity, name));
      if (hasEnded(step)) return [{ namespace: STEPS_NAMESPACE, key, value: null }];
      if (state !== 'waiting' || error === undefined) return [];
      const lifetime = { jobId, identity: this.identity, atMs: this.nowMs, expiresAtMs: untilMs + FAILING_KEPT_MS };
      return [recordWrite<FailingStep>(key, { ...lifetime, queue, step: name, failures, error, startedAtMs })];
    });
  }

  #checkSize(step: StepRecord, inHead: ReadonlyMap<string, StepRecord>): void {
    const others = [...inHead.values()].filter(({ name }) => name !== step.name);
    const check = (what: string, bytes: number, bytesMax: number): void => {
      if (bytes <= bytesMax) return;
      const problem = `cannot be recorded: ${what} would take ${bytes} bytes, and the limit is ${bytesMax}.`;
      throw new StepUsageError(step.name, `${problem} Store large values elsewhere, and record references.`);
    };
    check("the job's steps", this.#pagedBytes + totalBytes(others) + bytesOf(step), STEP_LIMITS.jobBytesMax);
    check('the unfinished steps', totalBytes([step, ...others].filter((one) => !isCompleted(one))), ENTRY_BYTES_MAX);
  }

  #headWrite(pages: number, steps: readonly StepRecord[], latest?: string): EntryWrite {
    const { id: jobId, token } = this.#job;
    const head: Head = {
      jobId,
      identity: this.identity,
      workId: this.workId,
      queue: this.firstQueue,
      token,
      resets: this.#resets || undefined,
      retries: this.retries,
      skipsStale: this.skipsStale,
      atMs: this.nowMs,
      pages,
      steps,
      latest,
      run: [this.#job.attempt, Math.round(this.earlierRunMs + this.#clock.monotonicMs() - this.#run.startedAtMs)],
    };
    return { ifVersion: this.#version, ...recordWrite(stepKeys.head(jobId), head) };
  }

  #pageWrite(page: number, value: string): EntryWrite {
    const key = stepKeys.page(this.#job.id, this.identity, page);
    return { namespace: STEPS_NAMESPACE, key, value };
  }
}

/**
 * Replaces the steps of a job that is not running.
 * @returns the new head, or `undefined` if the stored one is not `head`
 */
export async function replaceSteps(
  store: JobStore,
  head: Head,
  records: readonly StepRecord[],
): Promise<Head | undefined> {
  const { head: stored, version } = await readStored(store, head.jobId, head.identity);
  const contentOf = ({ retries: _retries, skipsStale: _skipsStale, ...content }: Head): string =>
    JSON.stringify(content);
  if (stored === undefined || contentOf(stored) !== contentOf(head)) return undefined;
  const { run: _run, resets = 0, ...before } = stored;
  const steps = byName(records);
  const pages = toPages(takeCompleted(steps));
  const after = {
    ...before,
    resets: resets + 1,
    pages: pages.length,
    steps: [...steps.values()],
    latest: records.at(-1)?.name,
  };
  const writes = [
    { ...recordWrite(stepKeys.head(before.jobId), after), ifVersion: version },
    ...pages.map((value, page) => ({
      namespace: STEPS_NAMESPACE,
      key: stepKeys.page(before.jobId, before.identity, page),
      value,
    })),
    ...pageDeletions(before).slice(pages.length),
  ];
  if ((await store.commit({ writes, essential: true })).outcome === 'committed') return after;
  // A retention check gives the head a new version without changing its value.
  return replaceSteps(store, head, records);
}

/** Removes the completed steps if they fill a page. */
function takeCompleted(steps: Map<string, StepRecord>): StepRecord[] {
  const completed = [...steps.values()].filter(isCompleted);
  if (totalBytes(completed) < PAGE_BYTES_MIN) return [];
  for (const { name } of completed) steps.delete(name);
  return completed;
}

/** Each step is a line, which can continue on the next page. */
function toPages(steps: readonly StepRecord[]): string[] {
  const pages: string[] = [];
  let rest = steps.map((step) => `${JSON.stringify(step)}\n`).join('');
  while (rest !== '') {
    const page = cutText(rest, ENTRY_BYTES_MAX);
    pages.push(page);
    rest = rest.slice(page.length);
  }
  return pages;
}

function isCompleted({ state }: StepRecord): boolean {
  return state === 'completed';
}

function hasSpawned({ flowId }: StepRecord): boolean {
  return flowId !== undefined;
}

function byName(steps: readonly StepRecord[]): Map<string, StepRecord> {
  return new Map(steps.map((step) => [step.name, step]));
}

const sizes = new WeakMap<StepRecord, number>();

function bytesOf(step: StepRecord): number {
  if (!sizes.has(step)) sizes.set(step, Buffer.byteLength(JSON.stringify(step)));
  return sizes.get(step)!;
}

function totalBytes(steps: readonly StepRecord[]): number {
  return steps.reduce((sum, step) => sum + bytesOf(step), 0);
}
