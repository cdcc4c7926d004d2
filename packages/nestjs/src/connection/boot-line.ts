import { type JobStore } from '@holdfast/contract';
import { type Logger } from '@nestjs/common';
import { type DirectoryNotice } from './default-directory.js';

const QUEUES_SHOWN = 10;

/** Collects the parts of the one line that a connection logs at the end of the boot. */
export class BootLine {
  /** The sentence about the store, unless it has been logged already. */
  opening: string | undefined;
  /** Set if the store is in the default directory. */
  notice: DirectoryNotice | undefined;
  /** By mount path: returns the address of a dashboard that shows the store. */
  readonly dashboards = new Map<string, () => string>();
  #paused: readonly string[] = [];
  /** Set once the line has been logged. */
  #logger: Logger | undefined;

  /**
   * Finds the paused ones among the queues of the workers. The boot does not wait for that, so a slow store's result
   * gets a line of its own. Never rejects.
   */
  async readPauses(store: Pick<JobStore, 'queues'>, queues: readonly string[]): Promise<void> {
    if (queues.length === 0) return;
    try {
      const summaries = await store.queues([...new Set(queues)]);
      this.#paused = summaries.filter(({ paused }) => paused !== undefined).map(({ name }) => name);
    } catch {
      // The workers report an unavailable store.
    }
    for (const sentence of this.#pauses) this.#logger?.log(sentence);
  }

  /** @param queues The queue of each worker that has started. */
  log(logger: Logger, queues: readonly string[]): void {
    this.#logger = logger;
    logger[this.notice?.isWarning ? 'warn' : 'log'](this.text(queues));
  }

  text(queues: readonly string[]): string {
    const workers = `Workers: ${listed([...new Set(queues)]) || 'none'}.`;
    // No period follows an address, because terminals would make it part of the link.
    const dashboards = [...this.dashboards.values()].map((address) => `Dashboard: ${address()}`);
    return [this.opening ?? [], this.notice?.text ?? [], workers, this.#pauses, dashboards].flat().join(' ');
  }

  get #pauses(): string[] {
    return this.#paused.length === 0 ? [] : [`Paused queues, whose jobs will not start: ${listed(this.#paused)}.`];
  }
}

function listed(names: readonly string[]): string {
  const more = names.length > QUEUES_SHOWN ? ` and ${names.length - QUEUES_SHOWN} more` : '';
  return names.slice(0, QUEUES_SHOWN).join(', ') + more;
}
