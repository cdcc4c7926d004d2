import { setImmediate } from 'node:timers/promises';
import type { ActionOutcome, Clock, ImportReport, ImportResponse, JobStore, NewJob } from '@holdfast/contract';
import { importJobs } from '@holdfast/core/job-files';
import { Inject, type OnModuleInit, Post, Req, Res } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { actingPerson } from '../activity/acting-person.js';
import { ActivityLog } from '../activity/activity-log.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { JobValidator } from '../enqueue/job-validator.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { validate } from '../http/request-schema.js';
import { IMPORT_QUERY } from './job-file-schemas.js';
import { acceptUploads, readUpload } from './uploaded-file.js';

const DISABLED = 'Importing is disabled. Set allowEnqueue: true in HoldfastAdminModule. Nothing was changed.';

/** Previews and imports a JSON Lines file. Each job is validated by the schema of its queue. */
@ApiController('import')
export class ImportsController implements OnModuleInit {
  readonly #store: JobStore;
  readonly #validator: JobValidator;
  readonly #activity: ActivityLog;
  readonly #access: AdminAccess;
  readonly #reply: AdminReply;
  readonly #host: HttpAdapterHost;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #isAllowed: boolean;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    validator: JobValidator,
    activity: ActivityLog,
    access: AdminAccess,
    reply: AdminReply,
    host: HttpAdapterHost,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
  ) {
    this.#store = store;
    this.#validator = validator;
    this.#activity = activity;
    this.#access = access;
    this.#reply = reply;
    this.#host = host;
    this.#clock = clock;
    this.#isAllowed = options.allowEnqueue === true;
  }

  onModuleInit(): void {
    acceptUploads(this.#host.httpAdapter);
  }

  @Post()
  @NeedsRole('admin')
  async import(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    if (!this.#isAllowed) throw new ApiError(403, 'ENQUEUE_OFF', DISABLED);
    const { preview, newQueue, reason } = validate(IMPORT_QUERY, request.query, 'query');
    const chunks = await readUpload(request);
    const source = () => withPauses(chunks);
    const options = { nowMs: this.#clock.now(), allowSimilarQueues: newQueue === 'true' };
    const checkSchema = ({ queue, name, payload }: NewJob) => this.#validator.checkEncoded(queue, name, payload);

    const checked = await importJobs(this.#store, source, { ...options, preview: true, validate: checkSchema });
    if (preview === 'true') return this.#reply.json<ImportResponse>(response, checked);
    const [error] = checked.errors;
    if (error !== undefined) {
      const detail = `Line ${error.line}: ${error.message} Nothing was imported. Use preview=true to list all errors.`;
      throw new ApiError(400, 'INVALID_REQUEST', detail, 'body');
    }
    const [only] = checked.queues.length === 1 ? checked.queues : [];
    const report = await this.#activity.record(
      actingPerson(this.#access.identityOf(request), reason),
      'import',
      only === undefined ? {} : { queue: only.queue },
      // The queue names were checked above, and a queue created since then must not fail the import.
      () => importJobs(this.#store, source, { ...options, preview: false, allowSimilarQueues: true }),
      outcomeOf,
    );
    this.#reply.json<ImportResponse>(response, report);
  }
}

/** Lets the application handle other events between the chunks of a large file. */
async function* withPauses(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  for (const chunk of chunks) yield await setImmediate(chunk);
}

function outcomeOf({ created }: ImportReport): ActionOutcome {
  return { matched: created, done: created, skipped: {} };
}
