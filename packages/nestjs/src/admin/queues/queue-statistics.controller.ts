import type { Clock, JobStore, QueueStatisticsResponse } from '@holdfast/contract';
import { Get, Inject, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { QUEUE_STATISTICS_QUERY, validate } from '../http/request-schema.js';
import { Redaction } from '../redaction/redaction.js';
import { sampleQueue } from './queue-sample.js';
import { summariseSample } from './summarise-sample.js';

/** How long a finished sample is reused. Stated in docs/reference/rest-api.md. */
const SAMPLE_SHARED_MS = 5000;

type Statistics = Omit<QueueStatisticsResponse, 'serverTimeMs'>;

interface SharedSample {
  readonly statistics: Promise<Statistics>;
  /** On the monotonic clock. Infinity while the sample is being taken. */
  expiresAtMs: number;
}

/** The queue is a query parameter, because proxies rewrite slashes, dots and percent signs in a path. */
@ApiController('queues')
export class QueueStatisticsController {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #reply: AdminReply;
  readonly #clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly #samples = new Map<string, SharedSample>();

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    redaction: Redaction,
    reply: AdminReply,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now' | 'monotonicMs'>,
  ) {
    this.#store = store;
    this.#redaction = redaction;
    this.#reply = reply;
    this.#clock = clock;
  }

  @Get('statistics')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(QUEUE_STATISTICS_QUERY, request.query, 'query');
    this.#reply.json<QueueStatisticsResponse>(response, await this.#shared(queue));
  }

  /** Any number of open dashboards cost the store one sample per queue. Failures are not reused. */
  async #shared(queue: string): Promise<Statistics> {
    for (const [name, { expiresAtMs }] of this.#samples) {
      if (expiresAtMs <= this.#clock.monotonicMs()) this.#samples.delete(name);
    }
    const existing = this.#samples.get(queue);
    if (existing !== undefined) return existing.statistics;
    const sample = { statistics: this.#compute(queue), expiresAtMs: Number.POSITIVE_INFINITY };
    this.#samples.set(queue, sample);
    try {
      const statistics = await sample.statistics;
      sample.expiresAtMs = this.#clock.monotonicMs() + SAMPLE_SHARED_MS;
      return statistics;
    } catch (error) {
      this.#samples.delete(queue);
      throw error;
    }
  }

  async #compute(queue: string): Promise<Statistics> {
    const sampledAtMs = this.#clock.now();
    const [summary] = await this.#store.queues([queue]);
    if (summary === undefined) {
      const detail = `There is no queue named ${JSON.stringify(queue)}. Queue names are case-sensitive.`;
      throw new ApiError(404, 'QUEUE_NOT_FOUND', detail, 'queue');
    }
    const sample = await sampleQueue(this.#store, summary);
    return { queue, sampledAtMs, ...summariseSample(sample, (message) => this.#redaction.text(message)) };
  }
}
