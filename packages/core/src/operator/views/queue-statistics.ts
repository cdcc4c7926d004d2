import type { Clock, DurationPercentiles, QueueStatisticsResponse, QueueSummary } from '@holdfast/contract';
import { type History, readHistory } from '../../history/read-history.js';
import type { HistorySource } from '../../history/read-intervals.js';
import { HOUR_MS } from '../../history/slots.js';
import { OperatorError } from '../operator-error.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import { sampleQueue } from './queue-sample.js';
import { SharedQueries } from './shared-queries.js';
import { summariseSample } from './summarise-sample.js';
import { countWaitingNames, type WaitingNames } from './waiting-names.js';

/** The minimum time for which a sample is reused. The OpenAPI description of `GET queues/statistics` states it. */
const SAMPLE_SHARED_MS = 5000;

type Statistics = Omit<QueueStatisticsResponse, 'serverTimeMs'>;

interface KnownQueues {
  /** Finds a queue that is listed although the store does not know it yet. */
  find(queue: string): Promise<QueueSummary | undefined>;
  jobNames(queue: string): Promise<readonly string[]>;
}

/** Estimates a queue's timings, job names and errors from its newest jobs, and counts its waiting jobs. */
export class QueueStatistics {
  readonly #source: HistorySource;
  readonly #redacted: RedactedJobs;
  readonly #clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly #queues: KnownQueues;
  readonly #samples: SharedQueries<Statistics>;
  readonly #waiting: SharedQueries<WaitingNames>;

  constructor(
    source: HistorySource,
    redacted: RedactedJobs,
    clock: Pick<Clock, 'now' | 'monotonicMs'>,
    queues: KnownQueues,
  ) {
    this.#source = source;
    this.#redacted = redacted;
    this.#clock = clock;
    this.#queues = queues;
    this.#samples = new SharedQueries(clock, SAMPLE_SHARED_MS);
    this.#waiting = new SharedQueries(clock, SAMPLE_SHARED_MS);
  }

  /** @throws OperatorError if the queue does not exist */
  of(queue: string): Promise<Statistics> {
    return this.#samples.get(queue, () => this.#compute(queue));
  }

  /** @throws OperatorError if the queue does not exist */
  waiting(queue: string): Promise<WaitingNames> {
    return this.#waiting.get(queue, async () =>
      countWaitingNames(
        this.#source.store,
        await this.#summary(queue),
        () => this.#queues.jobNames(queue),
        this.#clock,
      ),
    );
  }

  async #summary(queue: string): Promise<QueueSummary> {
    const summary = (await this.#source.store.queues([queue]))[0] ?? (await this.#queues.find(queue));
    if (summary !== undefined) return summary;
    const detail = `There is no queue named ${JSON.stringify(queue)}. Queue names are case-sensitive.`;
    throw new OperatorError('QUEUE_NOT_FOUND', detail, 'queue');
  }

  async #compute(queue: string): Promise<Statistics> {
    const sampledAtMs = this.#clock.now();
    const statistics = summariseSample(await sampleQueue(this.#source.store, await this.#summary(queue)));
    const sampled = { queue, sampledAtMs, ...statistics, errors: await this.#redacted.recentErrors(statistics.errors) };
    if (this.#source.local.recorder === undefined) return sampled;
    return withRunTimes(
      sampled,
      await readHistory(this.#source, { queue, fromMs: sampledAtMs - HOUR_MS }, this.#clock),
    );
  }
}

/** A sample of the newest jobs misses the slow ones, so the recorded run times replace it if they cover more. */
function withRunTimes(sampled: Statistics, { totals, names }: History): Statistics {
  const { timings, sample } = sampled;
  if (timings === undefined || totals.run === undefined || totals.run.count <= sample.completed) return sampled;
  const byName = new Map(sampled.names.map((row) => [row.name, row]));
  for (const { name, run } of names) {
    if (name !== '' && run)
      byName.set(name, { name, newest: 0, completed: 0, ...byName.get(name), run: percentiles(run) });
  }
  return { ...sampled, timings: { ...timings, run: percentiles(totals.run) }, names: [...byName.values()] };
}

function percentiles({ p50Ms, p95Ms, p99Ms, maxMs }: DurationPercentiles): DurationPercentiles {
  return { p50Ms, p95Ms, p99Ms, maxMs };
}
