import type { ImportResponse } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { MisspelledQueueError } from '@holdfast/core/internal/operator';
import { Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { IMPORT_QUERY } from './job-file-schemas.js';
import { readUpload } from './uploaded-file.js';

const DISABLED = 'Importing is disabled. Set allowEnqueue: true in HoldfastAdminModule. Nothing was changed.';
const NEW_QUEUE_HINT = 'To create a queue with a name like an existing one, add newQueue=true to the API request.';

/** Previews and imports a JSON Lines file. Each job is validated by the schema of its queue. */
@ApiController('import')
export class ImportsController extends OperatorController {
  @Post()
  @NeedsRole('admin')
  async import(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    if (this.options.allowEnqueue !== true) throw new ApiError(403, 'ENQUEUE_OFF', DISABLED);
    const { preview, newQueue, queue, includeFinished, reason } = validate(IMPORT_QUERY, request.query, 'query');
    const chunks = await readUpload(request);
    const options = {
      preview: preview === 'true',
      allowSimilarQueues: newQueue === 'true',
      queue,
      includeFinished: includeFinished === 'true',
    };
    const by = this.sender(request, reason);
    const run = (signal?: AbortSignal) =>
      this.operator.actions.enqueue.import(() => withPauses(chunks), { ...options, signal }, by).catch(withOverride);
    if (options.preview) return this.replyUnlessLeft<ImportResponse>(response, run);
    const report = await run();
    const [error] = report.errors;
    if (error !== undefined) {
      const hint = report.misspelledQueues && !options.allowSimilarQueues ? ` ${NEW_QUEUE_HINT}` : '';
      const detail = `Line ${error.line}: ${error.message} Nothing was imported. Use preview=true to list all errors.`;
      throw new ApiError(400, 'INVALID_REQUEST', detail + hint, 'body');
    }
    this.reply.json<ImportResponse>(response, report);
  }
}

/** The usual hint names a field of a JSON body, but this route's body is the file. */
function withOverride(error: unknown): never {
  if (!(error instanceof MisspelledQueueError)) throw error;
  throw new ApiError(400, 'INVALID_REQUEST', `${error.message} ${NEW_QUEUE_HINT} Nothing was changed.`, 'queue');
}

/** Lets the application handle other events between the chunks of a large file. */
async function* withPauses(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  for (const chunk of chunks) yield await new Promise<typeof chunk>((resolve) => realTime.setImmediate(resolve, chunk));
}
