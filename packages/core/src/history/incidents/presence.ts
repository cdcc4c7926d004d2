/** The entry that a process keeps while it runs, and how the others conclude that it has ended. No I/O. */
import type { ProcessIdentity, StorageReport } from '@holdfast/contract';
import { HEARTBEATS } from '@holdfast/contract/internal';

export interface Presence {
  readonly process: ProcessIdentity;
  readonly seenAtMs: number;
  /** On a log: the ids under which the sharing report lists the process, its role, and the engine's epoch. */
  readonly log?: { readonly sessions: readonly string[]; readonly isOwner: boolean; readonly epoch: number };
}

/** A log knows which processes have it open, so an idle process renews its presence rarely. */
export const LOG_RENEWAL_MS = 600_000;

export function presenceOf(process: ProcessIdentity, seenAtMs: number, log: StorageReport | undefined): Presence {
  if (log === undefined) return { process, seenAtMs };
  const own = log.sharing?.processes.filter(({ pid, host }) => pid === process.pid && host === process.host);
  const isOwner = own?.some(({ role }) => role === 'owner') ?? true;
  return { process, seenAtMs, log: { sessions: own?.map(({ id }) => id) ?? [], isOwner, epoch: log.recovery.epoch } };
}

/** Returns how another process of the log has ended, or `undefined` if it may be running. */
export function endOnLog(
  { log }: Presence,
  { recovery, sharing }: StorageReport,
  nowMs: number,
): 'stopped' | 'crashed' | undefined {
  if (sharing?.processes.some(({ id }) => log?.sessions.includes(id))) return undefined;
  if (log?.epoch === recovery.epoch) return sharing === undefined ? undefined : 'crashed';
  // An owner can close the log without recording its stop, for example on a full disk. Only the next open knows.
  if (log?.isOwner) return recovery.kind === 'clean' && recovery.epoch === log.epoch + 1 ? 'stopped' : 'crashed';
  return nowMs - recovery.atMs > HEARTBEATS.history.timeoutMs ? 'crashed' : undefined;
}
