import { type Entry, type EntryWrite, type JobStore, StoreFullError } from '@holdfast/contract';
import {
  guardedDeletion,
  HEARTBEAT_NAMESPACES,
  HEARTBEATS,
  isRenewed,
  readPrefix,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import type { Announcement, Announcements } from './announcements.js';

const ANNOUNCEMENTS_NAMESPACE = HEARTBEAT_NAMESPACES.announcements;
const { renewalMs, timeoutMs } = HEARTBEATS.process;

/** The announcements of the other processes. */
export interface OtherAnnouncements extends Announcements {
  readonly nowMs: number;
  /** The deletions of `ended`. They conflict if one was renewed after all. */
  readonly deletions: readonly EntryWrite[];
}

/** Stores one process's announcement as an entry, whose due time is its expiry. */
export class AnnouncementTable {
  readonly #store: JobStore;
  readonly #id: string;
  #readAtMs: number | undefined;
  #wasFull = false;

  constructor(store: JobStore, id: string) {
    this.#store = store;
    this.#id = id;
  }

  /** After an outage or a full disk no process counts as ended at first, because the others could not renew either. */
  async readOthers(): Promise<OtherAnnouncements> {
    const others: Entry[] = [];
    let nowMs = 0;
    for await (const page of readPrefix(this.#store, ANNOUNCEMENTS_NAMESPACE, '')) {
      others.push(...page.entries.filter(({ key }) => key !== this.#id));
      nowMs = page.nowMs;
    }
    const wasInterrupted = this.#wasFull || Math.abs(nowMs - (this.#readAtMs ?? nowMs)) >= timeoutMs - renewalMs;
    this.#readAtMs = nowMs;
    const isRunning = (entry: Entry): boolean => wasInterrupted || isRenewed(HEARTBEATS.process, entry, nowMs);
    const ended = others.filter((entry) => !isRunning(entry));
    const deletions = ended.map((entry) => guardedDeletion(ANNOUNCEMENTS_NAMESPACE, entry));
    return { running: others.filter(isRunning).map(decode), ended: ended.map(decode), nowMs, deletions };
  }

  /** Tolerates a full disk, which must not keep the application from starting. */
  async renew({ id, ...announcement }: Announcement, nowMs: number): Promise<void> {
    const write = { namespace: ANNOUNCEMENTS_NAMESPACE, key: id, value: JSON.stringify(announcement) };
    try {
      await this.#store.commit({ writes: [{ ...write, dueAtMs: Math.ceil(nowMs) + timeoutMs }] });
      this.#wasFull = false;
    } catch (error) {
      if (!(error instanceof StoreFullError)) throw error;
      this.#wasFull = true;
    }
  }

  async withdraw(): Promise<void> {
    await this.#store.commit({ writes: [{ namespace: ANNOUNCEMENTS_NAMESPACE, key: this.#id, value: null }] });
  }

  async deleteEnded({ deletions }: OtherAnnouncements): Promise<void> {
    if (deletions.length > 0) await this.#store.commit({ writes: deletions.slice(0, STORE_LIMITS.entriesMax) });
  }
}

function decode({ key, value }: Entry): Announcement {
  return { ...(JSON.parse(value) as Omit<Announcement, 'id'>), id: key };
}
