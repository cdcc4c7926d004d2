import type { CheckReport } from './history/check-report.js';
import type { StoreRunner } from './machine/store-runner.js';

/** Extracts the statistics for a summary line. */
export function summaryStats(report: CheckReport) {
  const { redeliveries } = report;
  return {
    opens: report.opens,
    unclean: report.uncleanOpens,
    tornTails: report.tornTails,
    segmentsRetired: report.segmentsRetired,
    mostKiB: Math.round(report.bytesMost / 1024),
    enqueued: report.enqueued,
    lost: report.lost,
    unconfirmed: `${report.unknownFound + report.unknownAbsent} (${report.unknownFound} stored)`,
    rejected: report.rejected,
    deliveries: report.deliveries,
    acked: report.acked,
    dead: report.dead,
    cancelled: report.cancelled,
    removed: report.removed,
    staleRejected: report.staleRejected,
    again: Object.entries(redeliveries)
      .map(([cause, count]) => `${cause} ${count}`)
      .join(', '),
    acksRolledBack: report.acksRolledBack,
    oldestRolledBackMs: Math.round(report.oldestRolledBackMs),
    longestSyncMs: Math.round(report.longestSyncMs),
    latestStartMs: Math.round(report.latestStartMs),
    violations: report.violations.length,
  };
}

export function checkProblems({ problems, report }: StoreRunner): string[] {
  return [
    ...problems,
    ...report.violations.map(({ invariant, problem, line }) => `${invariant}: ${problem} (event ${line})`),
  ];
}

/** Formats several statistics as one value. */
export function joined(stats: Readonly<Record<string, number | string>>): string {
  const reported = Object.entries(stats).map(([name, value]) => `${name}=${value}`);
  return `{ ${reported.join(' · ')} }`;
}

/** Formats a history's key statistics as one value. */
export function briefStats({ report }: StoreRunner): string {
  const { enqueued, lost, deliveries, acked, again, violations } = summaryStats(report);
  return joined({ enqueued, lost, deliveries, acked, again, violations });
}
