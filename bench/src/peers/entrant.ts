import type { ComparedQueue, QueueStorage } from './compared-queue.js';

export type RedisDurability = 'everysec' | 'always';

/** The server that a queue requires. */
export type ServerNeed =
  | { readonly kind: 'redis'; readonly appendFsync: RedisDurability }
  | { readonly kind: 'postgres' }
  | { readonly kind: 'mysql' };

/** A queue at one durability setting. */
export interface Entrant {
  readonly name: string;
  readonly title: string;
  readonly server?: ServerNeed;
  /** Which confirmed jobs survive a power failure. */
  readonly afterPowerCut: string;
  /** The number of jobs that it drains in about two seconds. */
  readonly drainJobs: number;
  open(place: QueueStorage): Promise<ComparedQueue>;
}
