import { setTimeout as pause } from 'node:timers/promises';
import { enqueueInFlight, latencyPercentiles } from '../../../load/measure.js';
import { makeOrder } from '../../../load/order.js';
import { numberOf, Tally } from '../tally.js';
import { expectCounts, type Workload } from '../workload.js';

const PER_SECOND = 200;
const SECONDS = 5;
/** The warm-up first runs at full speed, for the JIT compiler, and then at the measured rate. */
const WARM_UP_JOBS = 2000;
const PACED_WARM_UP_JOBS = 100;
const WARM_UP_IN_FLIGHT = 100;
const CONCURRENCY = 10;

/** An open-loop load: like user requests, jobs arrive on schedule whether or not earlier calls have returned. */
export const lightLoad: Workload = {
  name: 'latency',
  title: 'enqueue → handler, 200 jobs/s',
  compared: ['p50Ms', 'p99Ms'],
  async run({ queue, scale }) {
    const firstMeasured = WARM_UP_JOBS + PACED_WARM_UP_JOBS;
    const jobs = firstMeasured + Math.max(PER_SECOND, PER_SECOND * SECONDS * scale);
    const enqueuedAtMs = new Float64Array(jobs);
    const latenciesMs: number[] = [];
    const tally = new Tally(jobs);
    let begin = () => {};
    const warmedUp = new Promise<void>((resolve) => {
      begin = resolve;
    });
    let end = () => {};
    const ended = new Promise<void>((resolve) => {
      end = resolve;
    });
    const worker = queue.work(CONCURRENCY, async (order) => {
      tally.note(order);
      const number = numberOf(order);
      if (number >= firstMeasured) latenciesMs.push(performance.now() - enqueuedAtMs[number]!);
      if (tally.total === WARM_UP_JOBS) begin();
      if (tally.total === jobs) setImmediate(end);
    });
    await enqueueInFlight(queue, WARM_UP_JOBS, WARM_UP_IN_FLIGHT);
    await warmedUp;
    const replies: Promise<unknown>[] = [];
    const startMs = performance.now();
    for (let number = WARM_UP_JOBS; number < jobs; number++) {
      await pause(Math.max(0, startMs + ((number - WARM_UP_JOBS) * 1000) / PER_SECOND - performance.now()));
      enqueuedAtMs[number] = performance.now();
      replies.push(queue.enqueue(makeOrder(number)));
    }
    await Promise.all(replies);
    await ended;
    await worker.close();
    tally.expect(() => 1);
    await expectCounts(queue, 0);
    return latencyPercentiles(latenciesMs);
  },
};
