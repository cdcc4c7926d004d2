import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import {
  type Commit,
  type JobEnd,
  type JobId,
  type JobStore,
  type LeaseToken,
  StoreFailedError,
  StoreFullError,
} from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { Queue, type StepContext, type StreamContext } from '@holdfast/core';
import { STREAMS_NAMESPACE } from '../../streams/acceptance.js';
import { StreamView } from '../../streams/stream-view.js';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, isDead, isUnfinished, type ModelJob } from '../model.js';
import { OUTAGE, type Process } from '../process.js';
import type { Call, PendingCall } from '../store-calls.js';
import { StreamChecks } from './stream-checks.js';
import { type StreamRun, StreamScript, show, type Word, withoutFiller } from './stream-script.js';

interface Reader {
  readonly name: string;
  readonly stream: StreamChecks;
  readonly view: StreamView<Word>;
  connection?: { readonly process: Process; readonly stop: AbortController } | undefined;
}

/**
 * Jobs stream through outages, while readers leave and resume in any process. A reader never holds a mix of two calls,
 * and ends with what the job's result implies. The feature `retention` checks that no entry is left.
 * @param density The share of the jobs without steps that stream.
 */
export function streams(cluster: Cluster, density: number = cluster.random.pick([0.1, 0.4])): Feature {
  return new Streams(cluster, density);
}

class Streams implements Feature {
  readonly operations: Operation[] = [
    { weight: 10, run: (process) => this.#connect(process) },
    { weight: 8, run: (process) => this.#cutCalls(process) },
    { weight: 2, run: (process) => this.#fillDisk(process) },
  ];
  readonly #cluster: Cluster;
  readonly #density: number;
  readonly #streams = new Map<ModelJob, StreamChecks>();
  readonly #claims = new Map<LeaseToken, { stream: StreamChecks; script: StreamScript; run?: StreamRun }>();
  readonly #readers: Reader[] = [];
  /** Emits the id of each job that ends. */
  readonly #ends = new EventEmitter().setMaxListeners(0);
  /** The streams whose jobs have completed since the processes were last idle. */
  readonly #completed: StreamChecks[] = [];

  constructor(cluster: Cluster, density: number) {
    this.#cluster = cluster;
    this.#density = density;
  }

  onStored(job: ModelJob): void {
    const { random } = this.#cluster;
    const isAdopted = this.#streams.has(job) ? random.chance(0.8) : !job.usesSteps && random.chance(this.#density);
    if (!isAdopted) return;
    Object.assign(job, { usesSteps: true, hasOwnHandler: true });
    const stream = this.#streams.get(job) ?? new StreamChecks(job);
    this.#streams.set(job, stream);
    stream.scripts.push(new StreamScript(this.#cluster, job));
  }

  onStatus(job: ModelJob): void {
    const stream = this.#streams.get(job);
    if (stream?.script && job.status === 'leased')
      this.#claims.set(job.lease!.token, { stream, script: stream.script });
    if (stream && job.status === 'completed') this.#completed.push(stream);
    if (!isUnfinished(job)) this.#ends.emit(job.id, endOf(job));
  }

  handle(context: StepContext, process: Process): Promise<void> | undefined {
    const claim = this.#claims.get(context.token);
    if (claim === undefined) return undefined;
    claim.run = { context: context as StreamContext<Word>, process, kept: [], hasEnded: false };
    return claim.script.run(claim.run);
  }

  onCall({ method, args, result }: Call): void {
    if (method !== 'ack' && method !== 'fail' && method !== 'release') return;
    for (const [index, { token }] of args[0].entries()) {
      const { stream, run } = this.#claims.get(token) ?? {};
      if (result[index] === 'ok' && run && !run.context.signal.aborted) stream!.kept.push(...run.kept);
    }
  }

  /** Reads each completed stream from the start, and from the cursor of each reader. */
  async checkIdle(): Promise<void> {
    for (const stream of this.#completed.splice(0)) {
      const earlier = this.#readers.filter((reader) => reader.stream === stream).map(({ view }) => view.copy());
      const whole = new StreamView<Word>();
      for (const view of [whole, ...earlier]) {
        await this.#follow({ name: 'a late reader', stream, view }, this.#cluster.store);
        assert(view.end === 'completed' || stream.job.deletedBy, `${describe(stream.job)} ended as ${view.end}.`);
      }
      if (whole.end === 'completed' && !whole.incomplete) await this.#checkTail(stream.job, whole);
    }
  }

  async #checkTail(job: ModelJob, whole: StreamView<Word>): Promise<void> {
    const { random, store, scenario } = this.#cluster;
    const { codec } = scenario.worker;
    const tail = random.below(whole.values.length + 2);
    const queue = new Queue(job.stored.queue, { store, ...(codec && { codec }) });
    const { values, dropped, end } = await StreamView.with({ tail }).follow(queue, job.id);
    if (end === 'missing' && job.deletedBy) return;
    const skipped = Math.max(0, whole.values.length - tail);
    const expected = { values: whole.values.slice(skipped), dropped: whole.dropped + skipped };
    const actual = { values: (values as Word[]).map(withoutFiller), dropped };
    assert.deepEqual(actual, expected, `The tail of ${tail} values of ${describe(job)} is wrong.`);
  }

  async checkDrained(): Promise<void> {
    for (const { name, stream, connection } of this.#readers) {
      const isWaiting = connection !== undefined && this.#cluster.processes.includes(connection.process);
      assert(!isWaiting, `${name} still waits for ${describe(stream.job)}.`);
    }
  }

  /** A new reader connects, or one drops its connection and resumes. */
  #connect(process: Process): void {
    const { random } = this.#cluster;
    const open = [...this.#streams.values()].filter(({ job }) => job.status === 'leased' || job.attempts > 0);
    const stream = random.pick<StreamChecks | undefined>(open.filter(({ job }) => isUnfinished(job)));
    if (stream !== undefined && random.chance(0.5))
      this.#readers.push({ name: `reader ${this.#readers.length}`, stream, view: new StreamView() });
    const reader = random.pick<Reader | undefined>(this.#readers.filter(({ view }) => !view.end).slice(-4));
    if (reader === undefined) return;
    reader.connection?.stop.abort();
    const [stop, updates] = [
      new AbortController(),
      random.pick([1, 2, 3, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]),
    ];
    reader.connection = { process, stop };
    const store = Object.create(storeView(process.store, {}), {
      waitForEnd: { value: (_queue: string, id: JobId) => this.#waitForEnd(id) },
    });
    process.spawn(async () => {
      await this.#follow(reader, store, updates, stop.signal).catch((error) => {
        assert(
          !(error instanceof StoreFailedError),
          `${reader.name} of ${reader.stream.job.label} gave up at an outage.`,
        );
        if (error !== stop.signal.reason) throw error;
      });
      if (reader.connection?.stop === stop) reader.connection = undefined;
    });
  }

  /** The store's own method would notify the reader in real time. */
  async #waitForEnd(id: JobId): Promise<JobEnd> {
    const job = this.#cluster.model.job(id);
    if (job.deletedBy) return { state: 'missing' };
    return isUnfinished(job) ? (await once(this.#ends, id))[0] : endOf(job);
  }

  async #follow(
    { name, stream, view }: Reader,
    store: JobStore,
    updates = Number.POSITIVE_INFINITY,
    signal?: AbortSignal,
  ): Promise<void> {
    const { job } = stream;
    const { codec } = this.#cluster.scenario.worker;
    const [label, queue] = [job.label, job.stored.queue];
    let count = 0;
    const leaves = (): boolean => {
      this.#cluster.log(
        `  ${job.label}: ${name} holds ${show(view.values)} after ${view.dropped} at ${view.cursor} ${view.end ?? ''}`,
      );
      // A job that was transferred and then replaced is no longer in the reader's queue.
      const isElsewhere = job.label !== label && job.stored.queue !== queue;
      if (!(isElsewhere && view.end === 'missing')) stream.check(view);
      return ++count === updates;
    };
    await view.follow(new Queue(queue, { store, ...(codec && { codec }) }), job.id, leaves, signal);
  }

  /** A call that fails with an unknown outcome may be applied before its caller learns that, later, or never. */
  #cutCalls({ name, calls }: Process): void {
    for (const call of [...calls]) {
      const stream = this.#writtenBy(call);
      const job = stream?.job;
      const readsStream =
        call.method === 'entries' && Reflect.get(Object(call.args[0]), 'namespace') === STREAMS_NAMESPACE;
      if (job === undefined && !readsStream) continue;
      const applied = this.#cluster.random.pick(['before', 'later', 'never']);
      this.#cluster.log(`${name} loses its ${call.method} call ${job ? `for ${job.label}` : ''}, applied ${applied}`);
      if (stream !== undefined) stream.hasLostCommit = true;
      const fail = () => call.respond(Promise.reject(new StoreFailedError('unknown', OUTAGE)));
      calls.delete(call);
      if (applied !== 'before') fail();
      // The response is a rejection if the call is cut again.
      const respond = (result: unknown) => Promise.allSettled([result]).then(() => applied === 'before' && fail());
      if (applied !== 'never') calls.add({ ...call, respond });
    }
  }

  #fillDisk({ name, calls }: Process): void {
    for (const call of calls) {
      const stream = this.#writtenBy(call);
      if (stream === undefined) continue;
      this.#cluster.log(`${name} finds the disk full for ${stream.job.label}`);
      stream.hasMetFullDisk = true;
      calls.delete(call);
      call.respond(Promise.reject(new StoreFullError('the test', 0)));
    }
  }

  /** The stream whose values or steps a call stores. Their keys have the job's id as their second part. */
  #writtenBy({ method, args: [change, options] }: PendingCall): StreamChecks | undefined {
    if (method !== 'commit' || options !== undefined) return undefined;
    const ids = (change as Commit).writes.filter(({ value }) => value).map(({ key }) => key.split('/')[1]);
    return [...this.#streams.values()].find(({ job }) => ids.includes(job.id));
  }
}

function endOf(job: ModelJob): JobEnd {
  return { state: isDead(job) ? 'dead' : job.status } as JobEnd;
}
