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
import { SharedQueries } from '../shared-queries.js';
import { sampleQueue } from './queue-sample.js';
import { summariseSample } from './summarise-sample.js';

/** The minimum time for which a sample is reused. Stated in docs/reference/rest-api.md. */
const SAMPLE_SHARED_MS = 5000;

type Statistics = Omit<QueueStatisticsResponse, 'serverTimeMs'>;

/** The queue is a query parameter, because proxies rewrite slashes, dots and percent signs in a path. */
@ApiController('queues')
export class QueueStatisticsController {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #reply: AdminReply;
  readonly #clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly #samples: SharedQueries<Statistics>;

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
    this.#samples = new SharedQueries(clock, SAMPLE_SHARED_MS);
  }

  @Get('statistics')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(QUEUE_STATISTICS_QUERY, request.query, 'query');
    this.#reply.json<QueueStatisticsResponse>(response, await this.#samples.get(queue, () => this.#compute(queue)));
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
