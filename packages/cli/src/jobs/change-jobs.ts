import { type BulkTarget, JOB_STATES, type JobFilter, type JobStore, type RedriveOptions } from '@holdfast/contract';
import { checkedMs, STORE_LIMITS, storeTime } from '@holdfast/contract/internal';
import { jobIdOf } from '@holdfast/contract/internal/filter';
import type { RescheduleOutcome } from '@holdfast/core';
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

const CHANGED = 'changed state meanwhile';

const ACTIONS = {
  retry: {
    past: 'Retried',
    states: 'dead',
    missed: `${CHANGED}, died because a dependency did, or shared a debounce key with a newer or unfinished job`,
  },
  reschedule: { past: 'Rescheduled', states: 'scheduled or ready', missed: CHANGED },
  cancel: { past: 'Cancelled', states: 'scheduled, ready or running', missed: CHANGED },
} as const;

/** Changes the jobs that match when the command starts. Jobs that change state later are left alone. */
export async function changeJobs(command: ChangeCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { past, states: stateNames, missed } = ACTIONS[command.name];
  const selection = await selectionOf(command, store, context.now());
  const actions = actionsOn(store, context).selection;
  const plan = await actions.plan(await changeOf(command, store), selection, command);
  const { action, eligible, halfDone, stale, eligibleStates: states } = plan;
  const reasons: RescheduleOutcome['reasons'] = {};
  const by = commandUser(context, command.reason);
  const done = command.dryRun ? 0 : await actions.apply(plan, by, (batch) => Object.assign(reasons, batch.reasons));
  const exempt = Object.entries(reasons);

  const { out } = context;
  const matched = plan.matched.value;
  if (command.json)
    out.jsonLines({
      dryRun: command.dryRun,
      matched,
      eligible,
      done,
      states: plan.states,
      ...(action.kind === 'reschedule' && { runAtMs: action.runAtMs, reasons }),
      ...(halfDone && { halfDone }),
      ...(plan.finalFailures && { finalFailures: plan.finalFailures }),
      ...(plan.resettable && { resettable: plan.resettable }),
      ...(stale && !command.includeStale && { skipped: stale }),
    });
  else {
    const time = action.kind === 'reschedule' ? ` to ${timeText(action.runAtMs)}` : '';
    const verb = command.dryRun ? `Would ${command.name}${time && ' up to'}` : past;
    out.line(`${verb} ${counted(command.dryRun ? eligible : done, 'job')}${time}.`);
    for (const [id, reason] of exempt) out.line(`Skipped ${id}, because ${SKIP_REASONS[reason]}.`);
    if (halfDone) out.line(`${countText(halfDone.value)} of them had done some steps, which are not undone.`);
    if (stale) printStaleJobs(stale, command, context);
    const others = JOB_STATES.filter((state) => plan.states[state] && !states.includes(state));
    const skipped = others.map((state) => `${countText(plan.states[state] ?? 0)} ${stateText(state)}`).join(', ');
    if (skipped !== '') out.line(`Skipped ${skipped}: ${command.name} applies to ${stateNames} jobs.`);
    const unexplained = eligible - done - exempt.length;
    if (!command.dryRun && unexplained > 0) out.line(`${counted(unexplained, 'job')} ${missed}.`);
    if (plan.finalFailures) printFinalFailures(plan.finalFailures, context);
    if (plan.resettable) printResettable(plan.resettable, command, context);
  }
  return 'ids' in selection && eligible === exempt.length ? EXIT.rejected : EXIT.ok;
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
