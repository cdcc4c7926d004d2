import type { ProcessIdentity, SharingProcess, Takeover } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { formatAge } from '../../format/time.js';

export const sharingText = {
  processes: 'Processes',
  processesNote: 'The owner writes the log. When it ends, a connected process takes over.',
  processColumns: { process: 'Process', role: 'Role', leases: 'Jobs', since: 'Uptime' },
  roles: { owner: 'Owner', connected: 'Connected', tool: 'Tool' } satisfies Record<SharingProcess['role'], string>,
  unresponsive: (ms: number) => `No response for ${formatAge(ms)}`,
  unresponsiveTitle: (processes: readonly ProcessIdentity[]) =>
    processes.length === 1
      ? `Process ${processName(processes[0]!)} is not responding`
      : `${formatCount(processes.length)} processes are not responding`,
  unresponsiveDetail: (leases: number) =>
    `A process stops responding when it is suspended or its event loop is blocked.${
      leases === 0 ? '' : ` This affects ${formatNoun(leases, 'running job')}.`
    }`,
  takeovers: 'Takeovers',
  takeoversNote: 'Each time that another process became the owner. Figures since startup restart then.',
  takeoverColumns: { at: 'When', from: 'From', to: 'To', cause: 'Cause', took: 'Duration' },
  causes: { closed: 'Shutdown', crashed: 'Crash' } satisfies Record<Takeover['cause'], string>,
  ago: 'ago',
  processName,
} as const;

/** The form that a worker's default name begins with. */
function processName({ host, pid }: ProcessIdentity): string {
  return `${host}:${pid}`;
}
