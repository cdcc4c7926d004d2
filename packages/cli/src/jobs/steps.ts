import type {
  FinalFailures,
  JobId,
  JobStore,
  RedriveOptions,
  RedriveOutcome,
  SendMessageBody,
  ShownStep,
} from '@holdfast/contract';
import { cutText, formatDuration } from '@holdfast/contract/internal';
import type { CommandContext } from '../command-context.js';
import { actionsOn, commandUser, operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { errorText, timeText } from './job-text.js';

interface StepsCommand extends StoreCommand<'steps'> {
  readonly id: JobId;
}

interface SendCommand extends StoreCommand<'send'> {
  readonly id: JobId;
  readonly message: SendMessageBody;
  readonly reason?: string;
}

interface RetryFromCommand extends StoreCommand<'retry-from'> {
  readonly id: JobId;
  readonly step: string;
  readonly only: boolean;
  readonly dryRun: boolean;
  readonly reason?: string;
}

const VALUE_BYTES_MAX = 80;

export const STEP_COLUMNS: readonly Column<ShownStep>[] = [
  { title: 'STEP', text: ({ name }) => name },
  { title: 'KIND', text: ({ kind }) => kind },
  { title: 'STATE', text: ({ state, isFinal }) => (isFinal ? `${state} (final)` : state) },
  { title: 'STARTED', text: ({ startedAtMs }) => timeText(startedAtMs) },
  {
    title: 'DURATION',
    alignRight: true,
    text: ({ startedAtMs, endedAtMs }) => (endedAtMs === undefined ? '' : formatDuration(endedAtMs - startedAtMs)),
  },
  { title: 'DETAILS', text: (step) => detailsOf(step).filter(Boolean).join(' ') },
];

export async function listSteps(command: StepsCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { out, err } = context;
  const { views } = await operatorOn(store, context);
  const { steps } = await views.jobs.steps(command.id, { limit: Number.POSITIVE_INFINITY });
  if (command.json) out.jsonLines({ steps });
  else if (steps.length === 0) err.line('The job has no recorded steps.');
  else for (const line of tableLines(STEP_COLUMNS, steps)) out.line(line);
}

export async function sendMessage(command: SendCommand, store: JobStore, context: CommandContext): Promise<void> {
  const message = { ...command.message, assumeDefaultCodec: true };
  const sent = await actionsOn(store, context).message.send(command.id, message, commandUser(context, command.reason));
  if (command.json) context.out.jsonLines(sent);
  else if (sent.isAwaited) context.out.line('Sent the message.');
  else context.out.line('Stored the message. No step is waiting for this name yet.');
}

export async function retryFrom(command: RetryFromCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { id, step, only, dryRun: preview, reason } = command;
  const by = commandUser(context, reason);
  const result = await actionsOn(store, context).job.retryFrom(id, { step, only, preview }, by);
  if (command.json) return context.out.jsonLines(result);
  context.out.line(preview ? 'These steps would run again:' : 'Retried the job. These steps run again:');
  for (const { name, state } of result.repeated) context.out.line(`  ${name} (${state})`);
  printLaterSteps(result.completedLater ?? [], context);
  if (result.finalFailures) printFinalFailures(result.finalFailures, context);
}

export function printResettable(
  { total, completedLater }: NonNullable<RedriveOutcome['resettable']>,
  { resetFailedStep }: RedriveOptions,
  context: CommandContext,
): void {
  const effect = `runs the failed step of ${counted(total, 'job')} again`;
  context.out.line(resetFailedStep ? `This ${effect}.` : `A retry with --reset-failed-step ${effect}.`);
  printLaterSteps(completedLater, context);
}

function printLaterSteps(names: readonly string[], { out }: CommandContext): void {
  if (names.length > 0)
    out.line(`These later steps stay in effect, even if they compensated for the failure: ${names.join(', ')}`);
}

export function printFinalFailures({ total, sample }: FinalFailures, { out }: CommandContext): void {
  out.line(`${counted(total, 'job')} will die again unless the handler catches the final failure of a step:`);
  for (const { jobId, step } of sample) out.line(`  ${jobId}  ${step}`);
  if (total > sample.length) out.line(`  and ${countText(total - sample.length)} more`);
  out.line('To run such a step again, use "holdfast retry-from <store> <id> <step>", with --only if it has thrown.');
}

function detailsOf(step: ShownStep): (string | false | undefined)[] {
  const { state, result, cursor, messages, mailbox, untilMs, flowId, spawned } = step;
  const flow = flowId && `in flow ${flowId}`;
  if (spawned) return [`${countText(spawned.completed)} of ${counted(spawned.total, 'job')} completed`, flow];
  if (state === 'completed') return [messages && (step.message ?? 'timed out'), result && shortened(result.text)];
  return [
    messages && `for ${messages.join(' or ')}`,
    mailbox && `on key ${mailbox.key}`,
    untilMs !== undefined && `until ${timeText(untilMs)}`,
    flow,
    cursor && `at ${shortened(cursor.text)}`,
    step.outcomeUnknown && '(outcome unknown)',
    errorText(step.error),
  ];
}

export function shortened(text: string, bytesMax = VALUE_BYTES_MAX): string {
  const start = cutText(text, bytesMax);
  return start === text ? text : `${start}…`;
}
