import { pipeline } from 'node:stream/promises';
import { StoreClosedError } from '@holdfast/contract';
import { Get, type OnModuleDestroy, Req, Res } from '@nestjs/common';
import { EscapingLogger } from '../../escaping-logger.js';
import { rawResponse } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { EXPORT_QUERY } from './job-file-schemas.js';

/** Each export holds the ids of its jobs in memory. */
const EXPORTS_MAX = 4;
const CONTENT_TYPES = { jsonl: 'application/jsonl; charset=utf-8', csv: 'text/csv; charset=utf-8' } as const;

/** Streams the jobs that match a filter as a file, redacted as in every other response. */
@ApiController('export')
export class ExportsController extends OperatorController implements OnModuleDestroy {
  readonly #running = new Set<AbortController>();
  readonly #logger = new EscapingLogger('HoldfastAdmin');
  #isShuttingDown = false;

  @Get()
  async export(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { format = 'jsonl', ...query } = validate(EXPORT_QUERY, request.query, 'query');
    const signal = this.#begin(response);
    const records = await this.operator.views.jobs.export(query, format, signal).catch((error: unknown) => {
      if (!signal.aborted) throw error;
      return [];
    });
    const download = this.reply.downloadStream(response, `jobs.${format}`, CONTENT_TYPES[format]);
    // A failure destroys the connection, so the client cannot mistake a partial file for a complete one.
    await pipeline(records, download, { signal }).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ABORT_ERR' || error.code === 'ERR_STREAM_PREMATURE_CLOSE') return;
      this.#logger.error(`An export failed partway through: ${error.message}`, error.stack);
    });
  }

  /** The HTTP server and the later hooks of other modules wait for open responses, and a paused download never ends. */
  onModuleDestroy(): void {
    this.#isShuttingDown = true;
    for (const running of this.#running) running.abort();
  }

  /** @returns a signal that aborts when the response is closed or the application shuts down */
  #begin(response: unknown): AbortSignal {
    if (this.#isShuttingDown)
      throw new StoreClosedError('The application is shutting down. Export again after the restart.');
    if (this.#running.size >= EXPORTS_MAX) {
      throw new ApiError(
        429,
        'TOO_MANY_STREAMS',
        `${EXPORTS_MAX} exports are already running. Try again when one has finished.`,
      );
    }
    const running = new AbortController();
    const end = () => {
      this.#running.delete(running);
      running.abort();
    };
    this.#running.add(running);
    const raw = rawResponse(response);
    if (raw.destroyed) end();
    else raw.once('close', end);
    return running.signal;
  }
}
