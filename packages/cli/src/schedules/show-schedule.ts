import type { FailingJob, JobStore, Payload, ScheduleAction, ScheduleDetail, TickOutcome } from '@holdfast/contract';
import { cutText } from '@holdfast/contract/internal';
import { Schedules } from '@holdfast/core';
import type { CommandContext } from '../command-context.js';
import { timeText } from '../jobs/job-text.js';
import { operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { bytesText, counted, countText } from '../terminal/format.js';
import type { Output } from '../terminal/output.js';
import { type Column, tableLines } from '../terminal/table.js';
import {
  originText,
  outcomeText,
  previousJobText,
  type ScheduleName,
  scheduleJson,
  timingText,
  warningText,
} from './schedule-text.js';

type ShowScheduleCommand = StoreCommand<'show-schedule'> & ScheduleName;
type ShownSchedule = ScheduleDetail & { readonly failing?: FailingJob };

const LABEL_WIDTH = 10;
const PAYLOAD_LENGTH_MAX = 200;

const OUTCOME_COLUMNS: readonly Column<TickOutcome>[] = [
  { title: 'TICK', text: ({ tickAtMs }) => timeText(tickAtMs) },
  { title: 'HANDLED', text: ({ atMs }) => timeText(atMs) },
  { title: 'OUTCOME', text: outcomeText },
];

const ACTION_COLUMNS: readonly Column<ScheduleAction>[] = [
  { title: 'TIME', text: ({ atMs }) => timeText(atMs) },
  { title: 'ACTION', text: actionText },
  { title: 'BY', text: originText },
];

export async function showSchedule(
  command: ShowScheduleCommand,
  store: JobStore,
  context: CommandContext,
): Promise<void> {
  const { out } = context;
  const stored = await new Schedules(store).getOrThrow(command.queue, command.key);
  const { views } = await operatorOn(store, context);
  const [schedule = stored] = await views.schedules.withFailingJobs([stored]);
  if (command.json) out.jsonLines(scheduleJson(schedule));
  else printSchedule(schedule, out);
}

function printSchedule(schedule: ShownSchedule, out: Output): void {
  const { timingWarnings = [], nextTicks, paused, outcomes, actions, timing, policy, failing } = schedule;
  const warnings = [...schedule.warnings.map(warningText), ...timingWarnings.map(({ message }) => message)];
  if (failing !== undefined) warnings.unshift(`It ${previousJobText(policy, failing)}`);
  for (const [label, text] of fieldsOf(schedule)) if (text) out.line(`${`${label}:`.padEnd(LABEL_WIDTH)}${text}`);
  if (warnings.length > 0) out.line();
  for (const warning of warnings) out.line(`Warning: ${warning}`, 'warning');
  const section = (title: string, count: number, lines: readonly string[]) => {
    if (count === 0) return;
    out.line();
    out.line(title);
    for (const line of lines) out.line(`  ${line}`);
  };
  const ticksTitle = paused === undefined ? 'Next ticks:' : 'Next ticks, if it is resumed now:';
  section(ticksTitle, nextTicks.length, tickLines(nextTicks, timing.zone));
  section('Recent outcomes:', outcomes.length, tableLines(OUTCOME_COLUMNS, outcomes));
  section('Recent actions:', actions.length, tableLines(ACTION_COLUMNS, actions));
}

/** A field without a text is not shown. */
function fieldsOf(schedule: ScheduleDetail): [label: string, text: string | undefined][] {
  const { queue, key, timing, policy, job, counts, declared, createdAtMs } = schedule;
  const { name, payload, ...options } = job;
  const { startAtMs, endAtMs } = timing;
  const { enqueued, skipped, missed } = counts;
  return [
    ['Queue', queue],
    ['Key', key],
    ['Status', statusText(schedule)],
    ['Timing', timingText(timing)],
    ['Starts', startAtMs === undefined ? undefined : timeText(startAtMs)],
    ['Ends', endAtMs === undefined ? undefined : timeText(endAtMs)],
    ['Policy', settingsText(policy)],
    ['Job', name],
    ['Payload', payloadText(payload)],
    ['Options', settingsText(options)],
    ['Created', `${timeText(createdAtMs)}, by ${declared ? 'a declaration' : 'a call'}`],
    ['Ticks', `${countText(enqueued)} enqueued, ${countText(skipped)} skipped, ${countText(missed)} missed`],
  ];
}

function statusText({ status, paused, waitingFor }: ScheduleDetail): string {
  if (paused !== undefined) return `paused since ${timeText(paused.sinceMs)} by ${originText(paused)}`;
  return waitingFor === undefined ? status : `${status}; the due tick waits for job ${waitingFor} to end`;
}

/** Uses the names of the options in code. */
function settingsText(settings: object): string {
  const valueText = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));
  return Object.entries(settings)
    .map(([name, value]) => `${name}: ${valueText(value)}`)
    .join(', ');
}

function payloadText(payload: Payload): string {
  if (typeof payload !== 'string') return `${bytesText(payload.length)} of binary data`;
  if (payload.length <= PAYLOAD_LENGTH_MAX) return payload;
  return `${cutText(payload, PAYLOAD_LENGTH_MAX)}… (--json shows all of it)`;
}

/** Adds the wall-clock time for a schedule with a time zone. */
function tickLines(ticks: readonly number[], timeZone = 'UTC'): string[] {
  if (timeZone === 'UTC') return ticks.map(timeText);
  const local = new Intl.DateTimeFormat('en-GB', { timeZone, dateStyle: 'medium', timeStyle: 'long' });
  return ticks.map((tickAtMs) => `${timeText(tickAtMs)}  ${local.format(tickAtMs)}`);
}

function actionText({ kind, backfill }: ScheduleAction): string {
  if (backfill === undefined) return kind === 'runNow' ? 'run now' : kind;
  return `backfill of ${counted(backfill.jobs, 'job')}, ${timeText(backfill.fromMs)} to ${timeText(backfill.toMs)}`;
}
