import {
  type BulkTarget,
  JOB_STATES,
  type JobFilter,
  type JobStore,
  type RedriveOptions,
  type SkipReason,
} from '@holdfast/contract';
import { checkedMs, STORE_LIMITS, storeTime } from '@holdfast/contract/internal';
import { jobIdOf } from '@holdfast/contract/internal/filter';
import { jobDetails, matchingJobs, SKIP_REASONS, withFullSearch } from '@holdfast/core/internal/operator';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { invalidValue, parseDuration, parseTime, UsageError } from '../commands/values.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { timeText } from '../jobs/job-text.js';
import { actionsOn, commandUser } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';
import { type FilterWords, jobFilter } from './job-filter.js';
import { stateText } from './job-text.js';
import { printStaleJobs } from './stale-jobs.js';
import { printFinalFailures, printResettable } from './steps.js';

interface ChangeCommand extends StoreCommand<'retry' | 'reschedule' | 'cancel'>, FilterWords, RedriveOptions {
  readonly all: boolean;
  readonly dryRun: boolean;
  readonly reason?: string;
  readonly delay?: string;
  readonly at?: string;
}

const ACTIONS = {
  retry: { past: 'Retried', states: 'dead' },
  reschedule: { past: 'Rescheduled', states: 'scheduled or ready' },
  cancel: { past: 'Cancelled', states: 'scheduled, ready or running' },
} as const;

/** Each text completes "Skipped mail-7, because …". */
const REASONS: Readonly<Record<string, string>> = {
  ...SKIP_REASONS,
  neverStarted: 'it died with a job that it depends on, and runs again when that job is retried',
  debounced: 'an unfinished or newer job has the same debounce key',
} satisfies Partial<Record<SkipReason, string>>;
/** Further jobs with the same reason are only counted. */
const NAMED_PER_REASON_MAX = 10;

/** Changes the jobs that match when the command starts. Jobs that change state later are left alone. */
export async function changeJobs(command: ChangeCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { dryRun } = command;
  const selection = await selectionOf(command, store, context.now());
  const actions = actionsOn(store, context).selection;
  const plan = await actions.plan(await changeOf(command, store), selection, command);
  const { action, matched, eligible, states, ineligible, halfDone, finalFailures, resettable, stale } = plan;
  const done = dryRun ? 0 : await actions.apply(plan, commandUser(context, command.reason));
  const exempt = plan.skipped.filter(({ reason }) => reason in REASONS);

  const { out } = context;
  if (command.json) {
    const reasons = Object.fromEntries(exempt.map(({ id, reason }) => [id, reason]));
    out.jsonLines({
      ...{ dryRun, matched: matched.value, eligible, done, states },
      ...(action.kind === 'reschedule' ? { runAtMs: action.runAtMs, reasons } : exempt.length > 0 && { reasons }),
      ...(halfDone && { halfDone }),
      ...(finalFailures && { finalFailures }),
      ...(resettable && { resettable }),
      ...(stale && !command.includeStale && { skipped: stale }),
    });
  } else {
    const { past, states: stateNames } = ACTIONS[command.name];
    const [verb, skip] = dryRun ? [`Would ${command.name}`, 'Would skip'] : [past, 'Skipped'];
    const time = action.kind === 'reschedule' ? ` to ${timeText(action.runAtMs)}` : '';
    out.line(`${verb} ${counted(dryRun ? eligible : done, 'job')}${time}.`);
    for (const [reason, jobs] of Map.groupBy(exempt, (job) => job.reason)) {
      for (const { id } of jobs.slice(0, NAMED_PER_REASON_MAX)) out.line(`${skip} ${id}, because ${REASONS[reason]}.`);
      const more = jobs.length - NAMED_PER_REASON_MAX;
      if (more > 0) out.line(`${skip} ${counted(more, 'more job')} for the same reason.`);
    }
    if (halfDone) out.line(`${countText(halfDone.value)} of them had done some steps, which are not undone.`);
    if (stale) printStaleJobs(stale, command, context);
    const others = JOB_STATES.filter((state) => ineligible[state]);
    const skipped = others.map((state) => `${countText(states[state] ?? 0)} ${stateText(state)}`).join(', ');
    if (skipped !== '') out.line(`${skip} ${skipped}: ${command.name} applies to ${stateNames} jobs.`);
    if (!dryRun && done < eligible) out.line(`${counted(eligible - done, 'job')} changed state meanwhile.`);
    if (finalFailures) printFinalFailures(finalFailures, context);
    if (resettable) printResettable(resettable, command, context);
  }
  return 'ids' in selection && eligible === 0 ? EXIT.rejected : EXIT.ok;
}

async function changeOf(command: ChangeCommand, store: JobStore): Promise<'redrive' | 'cancel' | { runAtMs: number }> {
  if (command.name !== 'reschedule') return command.name === 'retry' ? 'redrive' : 'cancel';
  // A database's clock can differ from this machine's.
  return { runAtMs: startTimeOf(command, await storeTime(store)) };
}

function startTimeOf({ delay, at, timeZone }: ChangeCommand, nowMs: number): number {
  if (delay !== undefined && at === undefined)
    return nowMs + checkedMs('--delay', parseDuration('--delay', delay), 0, STORE_LIMITS.delayMsMax);
  if (delay !== undefined || at === undefined) throw new UsageError('Give either --delay or --at, but not both.');
  const atMs = parseTime('--at', at, nowMs, timeZone);
  // A mistyped year would otherwise start all the jobs.
  if (atMs < nowMs) throw invalidValue('--at', 'a time in the future, or "now"', at);
  return atMs;
}

async function selectionOf(command: ChangeCommand, store: JobStore, nowMs: number): Promise<BulkTarget['selection']> {
  const ids = command.filter.map(jobIdOf);
  const found: string[] = [];
  for await (const { id } of jobDetails(store, ids)) found.push(id);
  if (found.length > 0 && found.length === ids.length) return { ids };
  if (found.length > 1) throw noSuchJob(command.filter[ids.findIndex((id) => !found.includes(id))]);

  const filter = await jobFilter(command, store, nowMs);
  requireDeliberate(filter, command);
  if (filter.id === undefined) return { filter };
  // A filter matches the start of an id, but "abcde-1" must not change "abcde-10".
  for await (const { id } of matchingJobs(withFullSearch(store), filter)) if (id === filter.id) return { ids: [id] };
  throw noSuchJob(filter.id);
}

function noSuchJob(id: string | undefined): CommandError {
  return new CommandError(EXIT.rejected, `No job with the id "${id}" matches.`, 'Nothing was changed.');
}

/** Rejects filters that select more than was probably meant: there is no confirmation before jobs are changed. */
function requireDeliberate(filter: JobFilter, command: ChangeCommand): void {
  if (Object.keys(filter).length === 0 && !command.all) {
    const nextStep = `Give job ids or a filter, or --all to ${command.name} jobs in every queue.`;
    throw new CommandError(EXIT.usage, 'No jobs were selected.', nextStep);
  }
  // A misspelled queue name would otherwise become a text search in every queue.
  if (filter.text !== undefined && !/(^|\s)(text|payload)[:=]/i.test(command.filter.join(' '))) {
    const nextStep = `Nothing was changed. To select the jobs that contain this text, write text:${filter.text}`;
    throw new CommandError(EXIT.usage, `"${filter.text}" is not a state, queue, job name or id.`, nextStep);
  }
}
