import { JOB_STATES, type JobState } from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/internal';
import { counted, countsText } from '../terminal/format.js';
import type { Output } from '../terminal/output.js';
import type { Comparison } from './compare.js';

export interface Moved extends Comparison {
  readonly from: string;
  readonly to: string;
  /** Whether an earlier run had already completed the move, so that nothing was written. */
  readonly wasThere: boolean;
}

export function printMove({ from, to, wasThere, counts, jobs, cutHistories, entries }: Moved, out: Output): void {
  const andEntries = entries === 0 ? '' : ` and ${counted(entries, 'entry', 'entries')} (such as schedules)`;
  const contents = counted(jobs, 'job') + andEntries;
  if (wasThere) out.line(`${to} already contains everything in ${from}: ${contents}, all verified.`, 'good');
  else out.line(`Copied ${from} to ${to}: ${contents}, all read back and verified.`, 'good');
  out.line();
  for (const [queue, states] of sorted(counts)) out.line(`  ${queue}: ${countsText(states)}`);
  if (cutHistories > 0) {
    out.line();
    out.line(
      `The oldest attempts of ${counted(cutHistories, 'job')} were omitted, because a log limits each job's history.`,
      'warning',
    );
  }
  out.line();
  out.line('The source is sealed, so it can only be read. To go back to it, run: holdfast unseal <store>');
}

export function moveJson({ from, to, wasThere, counts, jobs, cutHistories, entries }: Moved) {
  const queues = sorted(counts).map(([queue, states]) => ({ queue, counts: states }));
  return { from, to, wasThere, jobs, counts: sum(counts), queues, cutHistories, entries };
}

function sorted(counts: Moved['counts']) {
  // An internal queue is listed only if its jobs are part of the total.
  const listed = [...counts].filter(
    ([queue, states]) => !isInternalQueue(queue) || Object.values(states).some(Boolean),
  );
  return listed.sort(([one], [other]) => (one < other ? -1 : 1));
}

function sum(counts: Moved['counts']): Record<JobState, number> {
  const all = { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 };
  for (const states of counts.values()) for (const state of JOB_STATES) all[state] += states[state];
  return all;
}
