import { deepStrictEqual } from 'node:assert';
import { enqueuePaced, IDLE_PER_SECOND, latencyPercentiles, monotonicMs, type Pace } from '../../load/measure.js';
import { ITEMS, makeOrder } from '../../load/order.js';
import type { ComparedQueue, QueueStorage } from '../../peers/compared-queue.js';
import type { Entrant } from '../../peers/entrant.js';
import type { Figures } from '../../peers/figures.js';
import { numberOf } from '../../peers/tally.js';
import { Child } from '../../runner/child.js';
import { vacuum } from '../../runner/databases.js';
import { timed } from '../../runner/rounds.js';
import { GatedWorker } from './gated-worker.js';
import type { LoadReply, LoadRequest } from './http-client.js';
import { type Plan, WARM_UP_ROUND, type WorkloadName } from './plan.js';
import type { EnqueueTimesMs } from './web-process.js';

const IN_FLIGHT = 1000;
const PER_CALL = 1000;
const DRAIN_JOBS_MIN = 1000;
/** Each round of a drain processes at least this share of the queue's `drainJobs`. */
const DRAIN_SHARE_MIN = 0.125;
/** The JIT compiler needs about this many requests for the HTTP stack, however long they take. */
const WARM_UP_REQUESTS = 8000;
const PACED_PER_SECOND = 200;
/** Fast enough for the JIT compiler to see thousands of jobs, and slow enough that most arrive alone. */
const WARM_UP_PER_SECOND = 1000;
/** The number of producers of large payloads, and of their handlers. */
const LARGE_CONCURRENCY = 10;
const LARGE_WARM_UP_JOBS = 2000;

/** Runs the rounds of all workloads on one application. */
export class Workloads {
  readonly #queue: ComparedQueue;
  readonly #plan: Plan;
  readonly #worker: GatedWorker;
  readonly #client = new Child<LoadRequest, LoadReply>(new URL('./http-client.js', import.meta.url));
  readonly #entrant: Entrant;
  readonly #storage: QueueStorage;
  #web: Child<Pace, EnqueueTimesMs> | undefined;
  /** The number of orders enqueued so far, which is also the number of the next one. */
  #orders = 0;

  constructor(queue: ComparedQueue, plan: Plan, entrant: Entrant, storage: QueueStorage) {
    this.#queue = queue;
    this.#plan = plan;
    this.#entrant = entrant;
    this.#storage = storage;
    this.#worker = new GatedWorker(queue);
  }

  run(workload: WorkloadName, round: number): Promise<Figures> {
    const { scale } = this.#plan;
    const isWarmUp = round === WARM_UP_ROUND;
    switch (workload) {
      case 'enqueue':
        return this.#enqueueFor((isWarmUp ? 6000 : 200) * scale, 1);
      case 'enqueue-in-flight':
        return this.#enqueueFor(600 * scale, IN_FLIGHT);
      case 'enqueue-bulk':
        return this.#enqueueFor(400 * scale, 1, () => this.#enqueueMany());
      case 'drain':
        return this.#drain(round);
      case 'drain-10':
        return this.#drain(round, 10);
      case 'end-to-end':
        return this.#endToEnd(isWarmUp ? { ordersMax: WARM_UP_REQUESTS * scale } : { forMs: 800 * scale });
      case 'http-only':
        return this.#httpOnly(500 * scale);
      case 'latency':
        return this.#latency((pace) => enqueuePaced(this.#queue, pace), PACED_PER_SECOND, (isWarmUp ? 1 : 2) * scale);
      case 'two-process-latency':
        return isWarmUp
          ? this.#latency((pace) => this.#enqueueFromWeb(pace), WARM_UP_PER_SECOND, 3 * scale)
          : this.#latency((pace) => this.#enqueueFromWeb(pace), IDLE_PER_SECOND, 2 * scale);
      case 'large-payload':
        return this.#largePayloads(600 * scale, isWarmUp ? LARGE_WARM_UP_JOBS * scale : 1);
    }
  }

  /** @throws Error if a job was lost or duplicated */
  async close(): Promise<void> {
    await this.#client.end();
    await this.#web?.end();
    await this.#worker.verify(this.#orders);
    await this.#queue.close();
  }

  async #enqueueFor(forMs: number, inFlight: number, enqueue = () => this.#enqueueOne()): Promise<Figures> {
    const [first, endMs] = [this.#orders, performance.now() + forMs];
    const produce = async () => {
      while (performance.now() < endMs) await enqueue();
    };
    const ms = await timed(() => Promise.all(Array.from({ length: inFlight }, produce)));
    return rate(this.#orders - first, ms);
  }

  #enqueueOne(): Promise<unknown> {
    return this.#queue.enqueue(makeOrder(this.#orders++));
  }

  #enqueueMany(): Promise<unknown> {
    return this.#queue.enqueueMany(Array.from({ length: PER_CALL }, () => makeOrder(this.#orders++)));
  }

  /** Processes an equal share of the backlog in each round. */
  async #drain(round: number, concurrency?: number): Promise<Figures> {
    const { handled } = this.#worker;
    const roundsLeft = this.#plan.rounds - round + 1;
    if (round === WARM_UP_ROUND) {
      const jobsMin = Math.max(DRAIN_JOBS_MIN, this.#entrant.drainJobs * DRAIN_SHARE_MIN) * this.#plan.scale;
      while (this.#orders - handled < roundsLeft * jobsMin) await this.#enqueueMany();
      if (this.#entrant.server?.kind === 'postgres') await vacuum(this.#storage.server!.url!);
    }
    const jobs = Math.ceil((this.#orders - handled) / roundsLeft);
    this.#worker.allow(handled + jobs, concurrency);
    return rate(jobs, await timed(() => this.#worker.until(handled + jobs)));
  }

  /** Another process posts orders while the worker runs. The time ends when the last order has been handled. */
  async #endToEnd(bound: Pick<LoadRequest, 'forMs' | 'ordersMax'>): Promise<Figures> {
    await this.#handleAll();
    const port = this.#queue.httpPort!;
    const startMs = performance.now();
    const { orders, lastJobId } = await this.#client.request({ port, path: '/orders', first: this.#orders, ...bound });
    this.#orders += orders;
    await this.#handleAll();
    const figures = rate(orders, performance.now() - startMs);
    await this.#worker.settled();
    const response = await fetch(`http://127.0.0.1:${port}/orders/${lastJobId}/receipt`);
    const { orderId, totalCents } = makeOrder(this.#orders - 1);
    deepStrictEqual(await response.json(), { orderId, chargedCents: totalCents });
    return figures;
  }

  /** Enqueues while the worker runs. The time ends when the last order has been handled. */
  async #largePayloads(forMs: number, jobsMin: number): Promise<Figures> {
    await this.#web?.end();
    await this.#handleAll(LARGE_CONCURRENCY);
    let received: unknown;
    this.#worker.onOrder = ({ items }) => {
      received = items;
    };
    const enqueue = () => this.#queue.enqueue({ ...makeOrder(this.#orders++), items: ITEMS });
    const [first, startMs] = [this.#orders, performance.now()];
    while (this.#orders - first < jobsMin) await this.#enqueueFor(forMs, LARGE_CONCURRENCY, enqueue);
    await this.#worker.until(this.#orders);
    const figures = rate(this.#orders - first, performance.now() - startMs);
    await this.#worker.settled();
    deepStrictEqual(received, this.#queue.restoresDates ? ITEMS : JSON.parse(JSON.stringify(ITEMS)));
    return figures;
  }

  /** The upper bound that Nest, Express and the load generator set for the end-to-end rate. */
  async #httpOnly(forMs: number): Promise<Figures> {
    const startMs = performance.now();
    const { orders } = await this.#client.request({
      port: this.#queue.httpPort!,
      path: '/orders/check',
      first: 0,
      forMs,
    });
    return rate(orders, performance.now() - startMs);
  }

  async #latency(
    enqueue: (pace: Pace) => Promise<EnqueueTimesMs>,
    perSecond: number,
    seconds: number,
  ): Promise<Figures> {
    await this.#handleAll();
    const [first, jobs] = [this.#orders, Math.ceil(perSecond * seconds)];
    const handledAtMs = new Float64Array(jobs);
    this.#worker.onOrder = (order) => {
      handledAtMs[numberOf(order) - first] = monotonicMs();
    };
    const enqueuedAtMs = await enqueue({ first, jobs, perSecond });
    this.#orders += jobs;
    await this.#handleAll();
    return latencyPercentiles(enqueuedAtMs.map((atMs, index) => handledAtMs[index]! - atMs));
  }

  /** The first call starts the web process. */
  async #enqueueFromWeb(pace: Pace): Promise<EnqueueTimesMs> {
    if (this.#web === undefined) {
      const argument = JSON.stringify([this.#entrant.name, this.#storage]);
      this.#web = new Child(new URL('./web-process.js', import.meta.url), argument);
      await this.#web.request();
    }
    return this.#web.request(pace);
  }

  #handleAll(concurrency?: number): Promise<void> {
    this.#worker.allow(Number.POSITIVE_INFINITY, concurrency);
    return this.#worker.until(this.#orders);
  }
}

function rate(jobs: number, ms: number): Figures {
  return { jobsPerSecond: (jobs * 1000) / ms };
}
