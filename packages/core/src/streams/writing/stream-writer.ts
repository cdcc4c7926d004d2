import { type Clock, JobAbortedError, type JobStore, type LeasedJob } from '@holdfast/contract';
import { realTime, SerialQueue } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { retryPauseMs } from '../../runtime/delays.js';
import type { StepCaller } from '../../steps/handler/callback-call.js';
import { type StepStream, UNCOUNTED } from '../../steps/recording/step-parts.js';
import { codeOf } from '../../steps/recording/store-calls.js';
import type { StepRecord, StoredValue } from '../../steps/storage/step-records.js';
import { batchTimerOf } from '../start-streams.js';
import { markIncomplete } from '../storage/amend-head.js';
import { countByStep, readStepRecords } from '../storage/read-stream.js';
import { RecordedSteps } from '../storage/recorded-steps.js';
import { ANY_STEP, GAP, isKept, type Owner } from '../storage/stream-records.js';
import { isSameValue } from '../storage/value-encoding.js';
import { Backlog } from './backlog.js';
import { StoredStream } from './stored-stream.js';
import { type Change, type RunEvent, StreamContent } from './stream-content.js';

/** A larger batch is applied over several turns of the event loop. */
const CHANGES_PER_TURN = 20_000;

/** Implemented by StepRecorder. */
interface RunSteps {
  /** The steps that the handler itself has called. The last is its place. */
  readonly path: readonly string[];
  /** Whether this run is the first to call a step. */
  isNew(step: string): boolean;
  /** The steps whose callbacks are running, except those that have a running step inside them. */
  innermostSteps(): readonly string[];
  /** The number of values that the step's last checkpoint has recorded. */
  streamedBy(step: string): number;
  /** Keeps earlier leases from recording a step, and returns those that are recorded. */
  fence(): Promise<readonly StepRecord[]>;
}

/** Implemented by RunningJob. */
interface StreamingRun {
  readonly leased: LeasedJob;
  readonly working: boolean;
  readonly aborted: Error | undefined;
  readonly leaseEndsAtMs: number;
  readonly stepRecorder: RunSteps;
  extend(): Promise<void>;
  noteSize(key: 'streamBytes', bytes: number): void;
}

interface WriterParts {
  readonly store: JobStore;
  readonly clock: Clock;
  readonly codec: PayloadCodec;
  /** Receives the first reason why a value is missing. */
  onError(error: unknown): void;
}

/** Where and how `stream` was called. */
export interface StreamCall {
  readonly caller: StepCaller | undefined;
  readonly keep: boolean;
}

/** Stores what one run streams. Changes are queued, and are applied when the stream is next saved. */
export class StreamWriter implements StepStream {
  readonly #run: StreamingRun;
  readonly #parts: WriterParts;
  readonly #store: JobStore;
  readonly #stored: StoredStream;
  readonly #saves = new SerialQueue();
  /** The steps whose current calls have streamed. */
  readonly #streamingSteps = new Set<string>();
  readonly #backlog = new Backlog<Owner, StoredValue, RunEvent>((data) => data.length);
  /** Taken from the backlog, and not yet durable. The first `#applied` are in `#content`. */
  #changes: Change[] = [];
  #applied = 0;
  /** How much of the handler's path has been queued. */
  #calls = 0;
  #content: StreamContent | undefined;
  /** `cutting` until the head says that this run has stopped writing, and `fenced` once it may not write. */
  #state: 'writing' | 'cutting' | 'cut' | 'fenced' = 'writing';
  #countsAtCut: ReadonlyMap<string | undefined, number> | undefined;
  /** Whether the latest save has failed in an outage. */
  #isInOutage = false;
  #isFinal = false;
  #isScheduled = false;
  /** Whether `end` has taken over from the batches. */
  #isEnding = false;
  #hasReported = false;

  constructor(run: StreamingRun, parts: WriterParts) {
    this.#run = run;
    this.#parts = parts;
    // Checked by the first save, because `stream` never throws.
    this.#store = parts.store;
    this.#stored = new StoredStream(this.#store, parts.clock, run.leased);
  }

  /** Adds the value that `encode` returns, or a gap if it throws. Never throws. */
  write(call: StreamCall, encode: (codec: PayloadCodec) => StoredValue): void {
    const owner = this.#ownerOf(call);
    if (owner === undefined) return;
    let value = GAP;
    try {
      value = encode(this.#parts.codec);
    } catch (error) {
      this.#report(error);
    }
    this.#queue({ kind: 'write', owner, value });
  }

  /** Counts values that an isolate has discarded, because it had more than a stream can hold. */
  skip(call: StreamCall, count: number): void {
    const owner = this.#ownerOf(call);
    if (owner !== undefined) this.#queue({ kind: 'skip', owner, count });
  }

  beginCall(step: string): void {
    this.#streamingSteps.delete(step);
  }

  hasStreamed(step: string): boolean {
    return this.#streamingSteps.has(step);
  }

  confirm(step: string): void {
    if (!this.hasStreamed(step)) this.#restart(step);
    this.#queue({ kind: 'confirm', step });
  }

  markMissing(): void {
    this.#queue({ kind: 'write', owner: {}, value: GAP });
  }

  async save(step: string): Promise<number> {
    await this.#saves.take(() => this.#save(true));
    if (this.#state === 'writing') return this.#content!.confirmedOf(step);
    // With `UNCOUNTED`, the values of later calls would seem to precede this checkpoint, and never be replaced.
    const { head } = this.#stored;
    if (!head?.isCut) return UNCOUNTED;
    this.#countsAtCut ??= await countByStep(this.#store, head);
    return this.#countsAtCut.get(step) ?? 0;
  }

  /** Call before the run's outcome is stored. It waits through outages while it has the lease, and never rejects. */
  async end(hasReturned: boolean): Promise<void> {
    this.#isEnding = true;
    batchTimerOf(this.#store).remove(this);
    this.#queue({ kind: 'end', hasReturned });
    await this.#throughOutages(() => this.#saves.take(() => this.#save(true)));
    this.#state = 'fenced';
  }

  get #isWritable(): boolean {
    return this.#state === 'writing' && this.#run.working;
  }

  /** Returns `undefined` if the value is to be ignored. */
  #ownerOf({ caller, keep }: StreamCall): Owner | undefined {
    const owner = caller?.state === 'failed' ? undefined : this.#codeOf(caller);
    if (!this.#isWritable) return undefined;
    return keep ? {} : owner;
  }

  /** Also notes the steps that must wait for the value before they are recorded. */
  #codeOf(caller: StepCaller | undefined): Owner {
    if (caller?.state === 'running') {
      this.#noteStreaming(caller.step);
      return { step: caller.step };
    }
    const { stepRecorder } = this.#run;
    const running = stepRecorder.innermostSteps();
    for (const step of running) this.#noteStreaming(step);
    // What a callback has left behind does not run again once its step is completed.
    if (running.length === 0 && caller !== undefined) return {};
    return { step: running.length > 1 ? ANY_STEP : running[0], place: stepRecorder.path.at(-1) ?? '' };
  }

  #noteStreaming(step: string): void {
    if (this.hasStreamed(step)) return;
    this.#streamingSteps.add(step);
    this.#restart(step);
  }

  #restart(step: string): void {
    this.#queue({ kind: 'restart', step, recorded: this.#run.stepRecorder.streamedBy(step) });
  }

  #queue(change: Change): void {
    if (!this.#isWritable) return;
    const { path } = this.#run.stepRecorder;
    while (this.#calls < path.length) this.#backlog.push({ kind: 'call', step: path[this.#calls++]! });
    this.#backlog.push(change);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled || this.#isEnding) return;
    this.#isScheduled = true;
    batchTimerOf(this.#store).add(this, async () => {
      await this.#throughOutages(() => this.#saves.take(() => this.#save(false)));
      this.#isScheduled = false;
      if (this.#isWritable && !this.#backlog.isEmpty) this.#schedule();
    });
  }

  /** Never rejects. */
  async #throughOutages(call: () => Promise<void>): Promise<void> {
    for (let failures = 1; ; failures++) {
      try {
        return await call();
      } catch (error) {
        if (codeOf(error) !== 'STORE_FAILED') return;
      }
      // The renewal of the lease keeps the process alive for as long as this matters.
      await new Promise<void>((resolve) => this.#parts.clock.setTimer(retryPauseMs(failures), resolve, true));
    }
  }

  /** @throws StoreFailedError, after which it is safe to call again, or JobAbortedError if the run may not write */
  async #save(isRequired: boolean): Promise<void> {
    while (this.#state !== 'cut') {
      try {
        await this.#prepare();
        if (this.#state === 'writing' && (await this.#saveChanges(isRequired))) return;
        if (this.#state === 'cutting' && (await this.#stored.cut())) this.#state = 'cut';
      } catch (error) {
        this.#isInOutage ||= codeOf(error) === 'STORE_FAILED';
        if (codeOf(error) === 'STORE_FAILED') throw error;
        if (error instanceof JobAbortedError || codeOf(error) === 'STORE_CLOSED') {
          this.#markLoss();
          this.#stop('fenced');
          throw error;
        }
        // Waiting on a full disk would keep jobs from ending, which is what frees space.
        this.#report(error);
        this.#stop(this.#state === 'writing' ? 'cutting' : 'cut');
      }
    }
  }

  /** Checks that this run may write, and reads the head if that is needed. */
  async #prepare(): Promise<void> {
    const run = this.#run;
    const lost = (): Error => (!run.working && run.aborted) || new JobAbortedError(run.leased.id, 'leaseLost');
    if (this.#state === 'fenced' || !run.working) throw lost();
    // A process that was frozen may not know yet that another one has taken the job over.
    if (run.leaseEndsAtMs <= this.#parts.clock.monotonicMs()) await run.extend();
    if (!this.#stored.isOutdated) return;
    if (!(await this.#stored.load())) throw lost();
    if (!this.#stored.isRead) [this.#content, this.#applied] = [undefined, 0];
  }

  /** Returns false if it must be called again. */
  async #saveChanges(isRequired: boolean): Promise<boolean> {
    this.#content ??= await this.#takeOver();
    const content = this.#content;
    // A batch that has failed does not grow, so the backlog bounds the memory during an outage.
    const isRepeated = this.#stored.isSaving || this.#applied < this.#changes.length;
    if (!isRepeated) this.#changes = this.#changes.concat(this.#backlog.take());
    if (!(await this.#apply(content))) return false;
    if (content.list.isOverLimit) {
      if (!(await this.#restore(content))) return false;
      content.trim();
    } else if (content.isInserting && !isRequired && !isRepeated) {
      // Each commit would reset the stream's readers, so there is only one, after the last insertion.
      return true;
    }
    if (!(await this.#stored.save(content.list, this.#isFinal))) return false;
    [this.#changes, this.#applied] = [[], 0];
    this.#isInOutage = false;
    this.#run.noteSize('streamBytes', this.#stored.bytes);
    if (content.mayRelease) content.list.release(this.#stored.head!.paged);
    await this.#stored.deleteUnusedPages();
    return !isRepeated;
  }

  /** Returns false if another run has taken over. */
  async #apply(content: StreamContent): Promise<boolean> {
    while (this.#applied < this.#changes.length) {
      const change = this.#changes[this.#applied]!;
      if (content.needsReleased(change) && !(await this.#restore(content))) return false;
      content.apply(change);
      this.#isFinal ||= change.kind === 'end' && change.hasReturned;
      if (++this.#applied % CHANGES_PER_TURN === 0) await nextTurn();
    }
    return true;
  }

  async #takeOver(): Promise<StreamContent> {
    const { head } = this.#stored;
    const { stepRecorder } = this.#run;
    const { list, isIntact } = await this.#stored.readList();
    if (list.count > CHANGES_PER_TURN) await nextTurn();
    const recorded = (records: readonly StepRecord[]) => new RecordedSteps(records, (step) => stepRecorder.isNew(step));
    let steps = recorded(head === undefined ? [] : await readStepRecords(this.#store, head));
    const isUnfinished = ({ step }: Owner) => step !== undefined && step !== ANY_STEP && !steps.isCompleted(step);
    const failedSteps = () => [...this.#streamingSteps].filter((step) => steps.hasFailed(step));
    // An earlier lease must not complete a step whose values this run may remove. The fence also returns newer records,
    // which matters if this run has reset a failed step since they were read.
    if (failedSteps().length > 0 || [...list.dropped.groups, ...list].some(isUnfinished))
      steps = recorded(await stepRecorder.fence());
    const isSame = (one: StoredValue, other: StoredValue): boolean => isSameValue(this.#parts.codec, one, other);
    // A failed step that this run has not called yet may get new attempts.
    const failed = new Set(failedSteps());
    const hasEnded = (step: string): boolean => steps.isCompleted(step) || failed.has(step);
    return new StreamContent(list, isIntact, { steps, hasEnded, isSame });
  }

  /** Reads the values that have been released. Returns false if another run has replaced them. */
  async #restore({ list }: StreamContent): Promise<boolean> {
    if (list.released === 0 || (await this.#stored.restore(list))) return true;
    if (await this.#stored.load()) throw new Error(`Some streamed values of job ${this.#run.leased.id} are lost.`);
    this.#stop('fenced');
    return false;
  }

  /** An outage has outlasted the lease. The next run writes the unsaved values again, but not those with `keep`. */
  #markLoss(): void {
    const unsaved = this.#changes.concat(this.#backlog.take());
    if (this.#isInOutage && unsaved.some((change) => 'owner' in change && isKept(change.owner)))
      void this.#throughOutages(() => markIncomplete(this.#store, this.#run.leased));
  }

  #stop(state: 'cutting' | 'cut' | 'fenced'): void {
    this.#state = state;
    this.#changes = [];
    this.#backlog.take();
    this.#content = undefined;
  }

  #report(error: unknown): void {
    if (!this.#hasReported) this.#parts.onError(error);
    this.#hasReported = true;
  }
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => realTime.setImmediate(resolve));
}
