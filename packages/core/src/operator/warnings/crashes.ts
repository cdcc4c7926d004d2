/** The processes that have ended without shutting down. */
import type { Incident } from '@holdfast/contract';
import { readIncidents } from '../../history/incidents/incident-table.js';
import { MINUTE_MS } from '../../history/slots.js';
import type { Facts } from './facts.js';
import type { Finding } from './finding.js';
import { duration } from './phrases.js';
import { LASTING_MS, RECENT_MS } from './thresholds.js';

const LOOP_CRASHES_MIN = 3;

type Crash = Extract<Incident, { kind: 'crashed' }>;

export async function crashes(facts: Facts): Promise<Finding[]> {
  const recent = await readIncidents(facts.store, 'crashed', { fromMs: facts.nowMs - RECENT_MS });
  if (recent[0] === undefined) return [];
  const { pid, host } = recent[0].process;
  const total = recent.length === 1 ? '' : ` ${recent.length} processes did so in ${duration(RECENT_MS)}.`;
  const text = `Process ${pid} on ${host} ended without shutting down.${total}`;
  const warning = { kind: 'crash', cause: 'crash', text, path: '/leases' } as const;
  if (!(await isCrashLoop(facts, recent))) return [warning];
  return [warning, { ...warning, severity: 'critical', text: `A worker keeps crashing soon after it starts. ${text}` }];
}

/**
 * Whether short-lived processes have crashed one after another for five minutes, and have interrupted jobs. A
 * deployment kills processes that ran side by side, and a script that exits without closing the store holds no jobs.
 */
async function isCrashLoop(
  { store, nowMs, expiries, interruptions }: Facts,
  recent: readonly Crash[],
): Promise<boolean> {
  const lost = [...expiries, ...interruptions];
  const harmful = recent.filter((crash) =>
    lost.some(({ atMs }) => atMs >= crash.lastSeenAtMs && atMs < crash.atMs + MINUTE_MS),
  );
  if (harmful.length < LOOP_CRASHES_MIN) return false;
  const starts = await readIncidents(store, 'started', { fromMs: nowMs - RECENT_MS - LASTING_MS });
  const runs: { fromMs: number; toMs: number }[] = [];
  for (const {
    process: { host, pid },
    lastSeenAtMs: toMs,
  } of harmful) {
    const start = starts.find(({ process, atMs }) => process.host === host && process.pid === pid && atMs <= toMs);
    if (start && toMs - start.atMs < LASTING_MS && toMs <= (runs[0]?.fromMs ?? Infinity))
      runs.unshift({ fromMs: start.atMs, toMs });
  }
  return runs.length >= LOOP_CRASHES_MIN && runs.at(-1)!.toMs - runs[0]!.toMs >= LASTING_MS;
}
