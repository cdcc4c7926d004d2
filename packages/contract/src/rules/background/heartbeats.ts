/** Decides whether another process is still running, from the time at which it last wrote to the store. */

import type { Entry } from '../../entries.js';
import { HISTORY_NAMESPACE } from '../history.js';

/**
 * How often a process renews each kind of record, and after how long a silence it counts as gone. Processes of other
 * releases renew and judge by these same numbers, so they are part of the stored formats.
 */
export const HEARTBEATS = {
  /** Declared settings, failing tasks, and the workers of an SQL store. */
  process: { renewalMs: 10_000, timeoutMs: 30_000 },
  /** History reports a silence as a crash, so it also allows for reconnecting after a takeover. */
  history: { renewalMs: 15_000, timeoutMs: 50_000 },
  /** Only tells the dashboard whether any process sends alerts. */
  alerts: { renewalMs: 600_000, timeoutMs: 900_000 },
  /** Renewed by each claim. */
  idleWorker: { timeoutMs: 60_000 },
  /** Renewed by each extension of a lease. */
  busyWorker: { timeoutMs: 90_000 },
} as const;

/** Processes write to these namespaces even while nothing happens, so a backup does not count that as a change. */
export const HEARTBEAT_NAMESPACES = {
  announcements: 'holdfast.announcements',
  scheduleNotes: 'holdfast.schedule-notes',
  alerts: 'holdfast.alerts',
  history: HISTORY_NAMESPACE,
  incidents: `${HISTORY_NAMESPACE}.incidents`,
} as const;

/** Each process that records the history keeps one such entry, whose JSON has the time of its renewal in `seenAtMs`. */
export const PRESENCES = { namespace: HEARTBEAT_NAMESPACES.incidents, prefix: 'presence/' } as const;

/** The latest time at which the process of any of these entries was running, or 0. */
export function lastPresenceMs(presences: readonly Entry[]): number {
  return Math.max(0, ...presences.map(({ value }) => (JSON.parse(value) as { seenAtMs: number }).seenAtMs));
}

interface Heartbeat {
  readonly timeoutMs: number;
}

/** A time far in the future was written before the clock was set back, and does not keep a process alive. */
export function isAlive({ timeoutMs }: Heartbeat, seenAtMs: number, nowMs: number): boolean {
  return Math.abs(nowMs - seenAtMs) < timeoutMs;
}

/** Like `isAlive`, for a process that renews an entry whose due time is the end of the timeout. */
export function isRenewed(heartbeat: Heartbeat, { dueAtMs = 0 }: Entry, nowMs: number): boolean {
  return isAlive(heartbeat, dueAtMs - heartbeat.timeoutMs, nowMs);
}
