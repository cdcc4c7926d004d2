import type { Clock, EntryPage, JobStore } from '@holdfast/contract';
import {
  AFTER_DEATH_COPIES,
  backgroundTasksOf,
  DEATH_NOTICE_KEPT_MS,
  DEATHS_NAMESPACE,
  type JobNotice,
  lastDeathKey,
  parseDeath,
} from '@holdfast/contract/internal';
import { idleFor, PassLoop } from '../runtime/pass-loop.js';
import { claimedForMs, expireDeaths, type StoredDeath } from './death-table.js';

export interface DeathRecipient {
  readonly isBusy: boolean;
  /** Takes only the deaths that no recipient in this process handles, and that other processes have left. */
  readonly isFallback: boolean;
  handles(notice: JobNotice): boolean;
  /** Reports the first few of these deaths, and is busy until it is done. Never rejects. */
  report(deaths: readonly StoredDeath[], nowMs: number): Promise<void>;
}

const PAGE_NOTICES = 100;
const FALLBACK_DELAY_MS = 60_000;
/** The longest sleep, and the interval at which notices expire. New notices end the sleep. */
const MAINTENANCE_MS = 3_600_000;

/** Finds the notices of a store and hands them to this process's workers, which share one watch. */
export class DeathWatch {
  readonly #store: JobStore;
  readonly #clock: Clock;
  readonly #loop: PassLoop;
  readonly #recipients = new Set<DeathRecipient>();
  #nextExpiryMs = Number.NEGATIVE_INFINITY;

  constructor(store: JobStore, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
    this.#loop = new PassLoop(
      { task: 'check for unreported dead jobs', namespaces: [DEATHS_NAMESPACE], run: () => this.#scan().then(idleFor) },
      { store, clock, onStoreClosed: () => this.stop() },
    );
  }

  add(recipient: DeathRecipient): void {
    this.#recipients.add(recipient);
    this.#loop.wake();
  }

  remove(recipient: DeathRecipient): void {
    this.#recipients.delete(recipient);
  }

  /** The first recipient starts the first scan. */
  start(): void {
    void this.#loop.start(MAINTENANCE_MS);
  }

  stop(): void {
    this.#loop.stop();
  }

  /** Costs one query if there are no notices. @returns the time until the next scan */
  async #scan(): Promise<number> {
    // The end of a report starts the next scan.
    if (this.#areAllBusy()) return MAINTENANCE_MS;
    const query = { namespace: DEATHS_NAMESPACE, prefix: '', limit: PAGE_NOTICES };
    const isExpiryDue = this.#clock.monotonicMs() >= this.#nextExpiryMs;
    // A copy can be left without its notice, and must expire too.
    if (isExpiryDue && (await this.#store.entries({ ...query, limit: 1 })).entries.length === 0) return MAINTENANCE_MS;
    let page = await this.#store.entries({ ...query, after: AFTER_DEATH_COPIES });
    let sleepMs = this.#distribute(page);
    while (page.more && !this.#loop.isStopped && !this.#areAllBusy()) {
      page = await this.#store.entries({ ...query, after: this.#cursorAfter(page) });
      sleepMs = Math.min(sleepMs, this.#distribute(page));
    }
    if (!this.#loop.isStopped && isExpiryDue) await this.#expire();
    return sleepMs;
  }

  /** @returns the time until the first claim of another worker lapses */
  #distribute({ entries, nowMs }: EntryPage): number {
    const batches = new Map<DeathRecipient, StoredDeath[]>();
    let sleepMs = MAINTENANCE_MS;
    for (const { key, version, value, dueAtMs = 0 } of entries) {
      const notice = parseDeath(value);
      const recipient = notice && this.#recipientOf(notice);
      if (notice === undefined || recipient === undefined) continue;
      const ageMs = nowMs - (dueAtMs - DEATH_NOTICE_KEPT_MS);
      const waitMs = Math.max(claimedForMs(notice, nowMs), recipient.isFallback ? FALLBACK_DELAY_MS - ageMs : 0);
      if (waitMs > 0) sleepMs = Math.min(sleepMs, waitMs);
      else batches.set(recipient, [...(batches.get(recipient) ?? []), { ...notice, key, version, dueAtMs }]);
    }
    for (const [recipient, deaths] of batches) void recipient.report(deaths, nowMs).then(() => this.#loop.wake());
    return sleepMs;
  }

  /** Skips the rest of a kind and job name that no worker here can take now, so that its backlog costs one page. */
  #cursorAfter({ entries }: EntryPage): string {
    const { key, value } = entries.at(-1)!;
    const notice = parseDeath(value);
    return notice !== undefined && this.#recipientOf(notice) === undefined ? lastDeathKey(notice) : key;
  }

  #areAllBusy(): boolean {
    return [...this.#recipients].every(({ isBusy }) => isBusy);
  }

  #recipientOf(notice: JobNotice): DeathRecipient | undefined {
    const able = [...this.#recipients].filter((recipient) => recipient.handles(notice));
    const needsFallback = able.every(({ isFallback }) => isFallback);
    return able.find(({ isBusy, isFallback }) => !isBusy && isFallback === needsFallback);
  }

  async #expire(): Promise<void> {
    const isHandled = (notice: JobNotice) =>
      this.#loop.isStopped || [...this.#recipients].some((one) => one.handles(notice));
    const { expired, more } = await expireDeaths(this.#store, isHandled);
    if (more) this.#loop.wake();
    else this.#nextExpiryMs = this.#clock.monotonicMs() + MAINTENANCE_MS;
    if (expired[0] === undefined) return;
    const { job, error } = expired[0];
    const others = expired.length > 1 ? ` The same applies to ${expired.length - 1} more.` : '';
    backgroundTasksOf(this.#store).logger.error(
      `Job ${job.id} (${job.queue}/${job.name}) died of ${error.class} over a day ago, and no worker with a handler ` +
        `for it has reported that. It has since been deleted or retried, so its dead event is dropped.${others}`,
    );
  }
}
