/**
 * A monitor reports an unavailable store from memory, and its process is often replaced before the store returns. It
 * therefore stores the alert's id in advance, so that a later monitor can send the alert's end.
 */
import type { JobStore } from '@holdfast/contract';
import { readIncidents } from '../../history/incidents/incident-table.js';
import { ALERTS_MAX, type AlertState, announce, type MonitorRecord, type StoredAlert } from './alert-state.js';

export const STORE_ALERT = {
  key: 'storeNotOpen',
  kind: 'storeNotOpen',
  tone: 'danger',
  severity: 'critical',
  path: '/storage',
} as const;

/** Within this time, a running monitor confirms its record several times, and the history records a crash. */
const ORPHANED_AFTER_MS = 90_000;
/** If a process is replaced within this time of its last write, it had no time to report an outage. */
const QUICK_RESTART_MS = 20_000;

/** Stores a monitor's record. A new record makes the other monitors confirm theirs. */
export function register(state: AlertState, own: MonitorRecord, ended: readonly StoredAlert[], nowMs: number): void {
  const records = (state.monitors ?? []).filter(({ alertId }) => !ended.some(({ id }) => id === alertId));
  const index = records.findIndex(({ alertId }) => alertId === own.alertId);
  if (index >= 0) records[index] = own;
  else {
    for (const record of records) record.doubtedAtMs ??= nowMs;
    if (records.length < ALERTS_MAX) records.push(own);
  }
  state.monitors = records;
}

/** The alert ids of the monitors that were killed while the store worked. */
export async function readQuickRestarts(store: JobStore, { monitors = [] }: AlertState): Promise<string[]> {
  const doubted = monitors.filter(({ doubtedAtMs }) => doubtedAtMs !== undefined);
  const crashes = doubted.length === 0 ? [] : await readIncidents(store, 'crashed', { limit: ALERTS_MAX });
  const wasQuick = ({ process, doubtedAtMs = 0 }: MonitorRecord): boolean =>
    crashes.some(
      ({ process: { host, pid }, lastSeenAtMs }) =>
        `${host}:${pid}` === process && doubtedAtMs - lastSeenAtMs < QUICK_RESTART_MS,
    );
  return doubted.filter(wasQuick).map(({ alertId }) => alertId);
}

/** Ends the alerts that vanished monitors have sent, or may have sent. @returns those that are known to have fired */
export function endOrphanedAlerts(state: AlertState, quickRestarts: readonly string[], nowMs: number): StoredAlert[] {
  const { monitors = [] } = state;
  const orphans = monitors.filter(({ doubtedAtMs = nowMs }) => nowMs - doubtedAtMs >= ORPHANED_AFTER_MS);
  state.monitors = monitors.filter((record) => !orphans.includes(record));
  return orphans.flatMap(({ alertId: id, process, alert, doubtedAtMs = nowMs }) => {
    if (alert === undefined && quickRestarts.includes(id)) return [];
    const text = `The job store is available. This ends any alert about it from process ${process}, which is gone.`;
    const ended = { ...STORE_ALERT, id, text, firedAtMs: doubtedAtMs, ...alert, clearedAtMs: nowMs };
    announce(state, ended);
    return alert === undefined ? [] : [ended];
  });
}
