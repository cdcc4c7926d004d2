import type { Clock, JobDetail, JobResponse, JobStore, JobsResponse, Payload } from '@holdfast/contract';
import { scheduleOfHeaders } from '@holdfast/contract/rules';
import { Get, Inject, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { flowOfJob } from '../flows/flow-support.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError, noSuchJob } from '../http/api-error.js';
import { JOBS_QUERY, validate } from '../http/request-schema.js';
import { GroupReader } from '../limits/group-reader.js';
import { type RedactedJob, Redaction } from '../redaction/redaction.js';
import { JobFilters } from '../search/job-filters.js';
import { RedactedRows } from '../search/redacted-rows.js';
import { REDACTED_SEARCH_STORE } from '../search/redacted-search-store.js';
import { cancelledRunOf } from './cancelled-run.js';
import { payloadText } from './payload-text.js';
import { whyFacts, whyNotRunning } from './why-not-running.js';

const PAGE_ROWS_DEFAULT = 50;

@ApiController('jobs')
export class JobsController {
  readonly #store: JobStore;
  readonly #search: Pick<JobStore, 'browse'>;
  readonly #filters: JobFilters;
  readonly #rows: RedactedRows;
  readonly #groups: GroupReader;
  readonly #reply: AdminReply;
  readonly #redaction: Redaction;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    @Inject(REDACTED_SEARCH_STORE) search: Pick<JobStore, 'browse'>,
    filters: JobFilters,
    rows: RedactedRows,
    groups: GroupReader,
    reply: AdminReply,
    redaction: Redaction,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
  ) {
    this.#clock = clock;
    this.#store = store;
    this.#search = search;
    this.#filters = filters;
    this.#rows = rows;
    this.#groups = groups;
    this.#reply = reply;
    this.#redaction = redaction;
  }

  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(JOBS_QUERY, request.query, 'query');
    const { limit = PAGE_ROWS_DEFAULT, cursor, scanMax, preview, ...wanted } = query;
    const filter = await this.#filters.fromQuery(wanted);
    const withPreview = preview === 'true';
    const found = await this.#search.browse(filter, {
      limit,
      ...(cursor === undefined ? {} : { cursor }),
      ...(scanMax === undefined ? {} : { scanMax }),
      ...(withPreview && this.#store.capabilities.listsPayloads === true ? { withPayload: true } : {}),
    });
    const rows = await Promise.all(found.rows.map((row) => this.#rows.shown(row, withPreview)));
    this.#reply.json<JobsResponse>(response, { ...found, rows, filter });
  }

  @Get(':id')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const job = await this.#findJob(request);
    const redacted = this.#redaction.job(job);
    const [facts, flow] = await Promise.all([
      whyFacts(this.#store, this.#groups, job, this.#clock.now()),
      flowOfJob(this.#store, job),
    ]);
    const why = whyNotRunning(redacted.job, { ...facts, ...(flow && { flow }) });
    const cancelledRun = cancelledRunOf(this.#store, job, this.#redaction);
    this.#reply.json<JobResponse>(response, {
      job: shown(redacted),
      why,
      ...(flow && { flow }),
      ...(cancelledRun && { cancelledRun }),
    });
  }

  @Get(':id/payload')
  async payload(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { job } = this.#redaction.job(await this.#findJob(request));
    this.#download(response, `${job.id}-payload`, job.payload);
  }

  @Get(':id/result')
  async result(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { job } = this.#redaction.job(await this.#findJob(request));
    if (job.result === undefined) throw new ApiError(404, 'NO_RESULT', 'The job has no result.');
    this.#download(response, `${job.id}-result`, job.result);
  }

  async #findJob(request: AdminRequest): Promise<JobDetail> {
    const job = await this.#store.job(String(request.params.id));
    if (job === undefined) throw noSuchJob();
    return job;
  }

  #download(response: unknown, name: string, payload: Payload): void {
    const isText = typeof payload === 'string';
    const file = `${name.replace(/[^\w.-]/g, '_')}.${isText ? 'txt' : 'bin'}`;
    this.#reply.download(response, file, Buffer.from(payload as string), isText);
  }
}

function shown({ job, payloadRedacted, resultRedacted }: RedactedJob): JobResponse['job'] {
  const { payload, result, ...rest } = job;
  const mark = (isRedacted: boolean) => (isRedacted ? { redacted: true } : {});
  return {
    ...rest,
    payload: { ...payloadText(payload), ...mark(payloadRedacted) },
    ...(result === undefined ? {} : { result: { ...payloadText(result), ...mark(resultRedacted) } }),
    ...scheduleOf(job),
  };
}

function scheduleOf({ headers, acts, queue }: JobDetail): Pick<JobResponse['job'], 'schedule'> {
  const schedule = scheduleOfHeaders(headers);
  const firstQueue = acts.find(({ act }) => act === 'transfer')?.fromQueue ?? queue;
  return schedule === undefined ? {} : { schedule: { queue: firstQueue, ...schedule } };
}
