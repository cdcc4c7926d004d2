/** Describes the leases that processes have lost, and the takeovers of a log, as warnings. No I/O. */
import type { LeaseExpiry, ProcessIdentity, Takeover } from '@holdfast/contract';

const JOBS_SHOWN = 3;

/** What has happened since the last warnings, newest first. */
export interface Losses {
  readonly expired: readonly LeaseExpiry[];
  readonly interrupted: readonly LeaseExpiry[];
  /** Only those that followed a crash. */
  readonly takeovers: readonly Takeover[];
  /** Whether there were more leases than the store lists. */
  readonly isPartial: boolean;
}

/** A worker is named `host:pid/queue`, unless the application has named it. */
export function processOf(worker: string): string {
  return /^[^/]+:\d+(?=\/)/.exec(worker)?.[0] ?? worker;
}

/** One line for each process. The takeover from a process and the jobs that ended with it are one incident. */
export function describeLosses({ expired, interrupted, takeovers, isPartial }: Losses): string[] {
  const lines: string[] = [];
  const others = new Set(interrupted);
  for (const takeover of takeovers.toReversed()) {
    const own = [...others].filter((lease) => endedWithOwner(lease, takeover));
    for (const lease of own) others.delete(lease);
    const { from, to, tookMs } = takeover;
    lines.push(
      `Process ${nameOf(from)} owned the log, and ended without shutting down. Process ${nameOf(to)} took over in ` +
        `${Math.round(tookMs)} ms.${own.length === 0 ? ' No jobs were interrupted.' : interruption(own, isPartial)}`,
    );
  }
  for (const [holder, leases] of byHolder(others)) {
    lines.push(`${holder} ended without shutting down, or was disconnected.${interruption(leases, isPartial)}`);
  }
  for (const [holder, leases] of byHolder(expired)) {
    const cause = 'lost its leases, because it was killed, frozen or disconnected until they expired.';
    lines.push(`${holder} ${cause}${interruption(leases, isPartial)}`);
  }
  return lines;
}

/** The new owner ends these leases before it serves calls. A custom name does not say whose worker it was. */
function endedWithOwner({ worker, atMs }: LeaseExpiry, takeover: Takeover): boolean {
  return atMs <= takeover.atMs && [nameOf(takeover.from), worker].includes(processOf(worker));
}

function nameOf({ host, pid }: ProcessIdentity): string {
  return `${host}:${pid}`;
}

function byHolder(leases: Iterable<LeaseExpiry>): Map<string, LeaseExpiry[]> {
  const groups = new Map<string, LeaseExpiry[]>();
  for (const lease of leases) {
    const name = processOf(lease.worker);
    groups.getOrInsert(name === lease.worker ? `Worker "${name}"` : `Process ${name}`, []).push(lease);
  }
  return groups;
}

function interruption(leases: readonly LeaseExpiry[], isPartial: boolean): string {
  const count = `${isPartial ? 'At least ' : ''}${leases.length} ${leases.length === 1 ? 'job was' : 'jobs were'}`;
  const dead = leases.filter(({ then }) => then === 'dead').length;
  const shown = leases.slice(-JOBS_SHOWN).map(({ id, queue, name }) => `${id} (${queue}/${name})`);
  const more = leases.length > JOBS_SHOWN ? ` and ${leases.length - JOBS_SHOWN} more` : '';
  return ` ${count} interrupted (${leases.length - dead} to be retried, ${dead} dead): ${shown.reverse().join(', ')}${more}.`;
}
