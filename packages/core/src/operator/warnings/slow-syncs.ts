import type { HistoryDurations } from '@holdfast/contract';
import { durationsOf } from '../../history/read-history.js';
import { ALL, MINUTE_MS } from '../../history/slots.js';
import type { Facts } from './facts.js';
import type { Finding } from './finding.js';
import { minutesSince } from './progress.js';
import { threshold } from './thresholds.js';

const SLOW_SYNCS_MIN = 3;

export async function slowSyncs(facts: Facts): Promise<Finding[]> {
  const limitMs = threshold(facts, 'syncMs');
  const measured = facts.metrics.syncLatency.filter(({ atMs }) => facts.nowMs - atMs <= MINUTE_MS);
  const isSampled = measured.length === 0 && facts.store.histograms === undefined;
  const recent = isSampled ? await sampledCommits(facts) : measured;
  const slow = recent.filter(({ p50Ms }) => p50Ms >= limitMs);
  // Compares intervals, not syncs: a slow disk completes so few that one fast second would outweigh them.
  if (2 * slow.length < recent.length || slow.reduce((sum, { count }) => sum + count, 0) < SLOW_SYNCS_MIN) return [];
  const usualMs = Math.round(Math.min(...slow.map(({ p50Ms }) => p50Ms)));
  const maxMs = Math.round(Math.max(...slow.map((point) => point.maxMs)));
  const text = `${isSampled ? 'Database commits' : 'Disk syncs'} are taking ${usualMs} to ${maxMs} ms, and enqueues wait for them.`;
  return [{ kind: 'slowSync', text, path: '/storage' }];
}

/** A database does not report its syncs, but the history times its own commits, about four a minute in each process. */
async function sampledCommits(facts: Facts): Promise<HistoryDurations[]> {
  return (await minutesSince(facts, ALL, facts.nowMs - MINUTE_MS)).flatMap((minute) => durationsOf(minute).sync ?? []);
}
