import { errorSummary, realTime } from '@holdfast/contract/internal';
import { toJobError, type WorkerEvents } from '@holdfast/core';
import { type LoggerService } from '@nestjs/common';

const PERIOD_MS = 10_000;
const LINES_MAX = 10;

/** Logs the jobs that died outside a handler. One failure can cause thousands, so most of a flood is only counted. */
export class DeathLog {
  readonly #logger: Pick<LoggerService, 'error'>;
  /** The deaths of this period that have no line of their own, by error class. */
  readonly #omitted = new Map<string, number>();
  #deaths = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(logger: Pick<LoggerService, 'error'>) {
    this.#logger = logger;
  }

  add({ job: { id, queue, name, attempt }, error }: WorkerEvents['dead']): void {
    this.#timer ??= realTime.setTimeout(() => this.flush(), PERIOD_MS).unref();
    const { class: cause, message } = toJobError(error);
    if (++this.#deaths > LINES_MAX) this.#omitted.set(cause, (this.#omitted.get(cause) ?? 0) + 1);
    else {
      const when = attempt === 0 ? 'without having run' : `after attempt ${attempt}`;
      this.#logger.error(`Job ${id} (${queue}/${name}) is dead ${when}: ${cause}: ${errorSummary(message)}`);
    }
  }

  /** Ends the period, and logs its summary if it omitted any deaths. */
  flush(): void {
    const causes = [...this.#omitted].map(([cause, count]) => `${count} with ${cause}`);
    if (causes.length > 0) this.#logger.error(`More jobs are dead: ${causes.join(', ')}.`);
    realTime.clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#deaths = 0;
    this.#omitted.clear();
  }
}
