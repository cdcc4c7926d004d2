import { enqueueInFlight, enqueuePaced, latencyPercentiles, monotonicMs } from '../../../load/measure.js';
import { numberOf, Tally } from '../tally.js';
import { expectCounts, type Workload } from '../workload.js';

const PER_SECOND = 200;
const SECONDS = 5;
/** The warm-up first runs at full speed, for the JIT compiler, and then at the measured rate. */
const WARM_UP_JOBS = 2000;
const PACED_WARM_UP_JOBS = 100;
const WARM_UP_IN_FLIGHT = 100;
const CONCURRENCY = 10;

export const lightLoad: Workload = {
  name: 'latency',
  title: 'enqueue → handler, 200 jobs/s',
  compared: ['p50Ms', 'p99Ms'],
  async run({ queue, scale }) {
    const paced = PACED_WARM_UP_JOBS + Math.max(PER_SECOND, PER_SECOND * SECONDS * scale);
    const jobs = WARM_UP_JOBS + paced;
    const handledAtMs = new Float64Array(jobs);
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
      handledAtMs[numberOf(order)] = monotonicMs();
      if (tally.total === WARM_UP_JOBS) begin();
      if (tally.total === jobs) setImmediate(end);
    });
    await enqueueInFlight(queue, WARM_UP_JOBS, WARM_UP_IN_FLIGHT);
    await warmedUp;
    const enqueuedAtMs = await enqueuePaced(queue, { first: WARM_UP_JOBS, jobs: paced, perSecond: PER_SECOND });
    await ended;
    await worker.close();
    tally.expect(() => 1);
    await expectCounts(queue, 0);
    const latenciesMs = enqueuedAtMs.map((atMs, index) => handledAtMs[WARM_UP_JOBS + index]! - atMs);
    return latencyPercentiles(latenciesMs.slice(PACED_WARM_UP_JOBS));
  },
};
