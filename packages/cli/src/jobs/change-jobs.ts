import {
  type ActionOutcome,
  JOB_STATES,
  type JobFilter,
  type JobState,
  type JobStore,
  LIFECYCLE,
  type PlanRequest,
  type Selection,
} from '@holdfast/contract';
import { jobIdOf } from '@holdfast/contract/filter';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { matchingJobs } from '@holdfast/core/job-files';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { counted, countText } from '../terminal/format.js';
import { actionOrigin } from './action-origin.js';
import type { ChangeCommand } from './job-command-line.js';
import { jobFilter } from './job-filter.js';
import { stateText } from './job-text.js';
import { rejectInternalQueue } from './queue-names.js';

const CHANGED = 'changed state meanwhile';

const ACTIONS = {
  retry: { method: 'redrive', past: 'Retried', states: 'dead', missed: `${CHANGED}, or died because a dependency did` },
  cancel: { method: 'cancel', past: 'Cancelled', states: 'scheduled, ready or running', missed: CHANGED },
} as const;

/** Retries or cancels the jobs that match when the command starts. Jobs that change state later are left alone. */
export async function changeJobs(command: ChangeCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { method, past, states: stateNames, missed } = ACTIONS[command.name];
  const target = await targetOf(command, store, context.now());
  const plan = await store.plan?.(target);
  if (plan === undefined) throw new Error('The store does not implement plan().');
  const states = JOB_STATES.filter((state) => LIFECYCLE[state][method] !== 'refused' && plan.states[state]);
  const eligible = states.reduce((count, state) => count + (plan.states[state] ?? 0), 0);
  const apply = (selection: Selection) => store[method](selection, actionOrigin(command, context));
  const done = command.dryRun ? 0 : await applyAll(target, plan.asOf, states, apply);

  const { out } = context;
  const matched = plan.matched.value;
  if (command.json) out.jsonLines({ dryRun: command.dryRun, matched, eligible, done, states: plan.states });
  else {
    out.line(
      command.dryRun ? `Would ${command.name} ${counted(eligible, 'job')}.` : `${past} ${counted(done, 'job')}.`,
    );
    const others = JOB_STATES.filter((state) => plan.states[state] && !states.includes(state));
    const skipped = others.map((state) => `${countText(plan.states[state] ?? 0)} ${stateText(state)}`).join(', ');
    if (skipped !== '') out.line(`Skipped ${skipped}: ${command.name} applies to ${stateNames} jobs.`);
    if (!command.dryRun && done < eligible) out.line(`${counted(eligible - done, 'job')} ${missed}.`);
  }
  return 'ids' in target && eligible === 0 ? EXIT.rejected : EXIT.ok;
}

async function targetOf(command: ChangeCommand, store: JobStore, nowMs: number): Promise<PlanRequest> {
  const ids = command.filter.map(jobIdOf);
  const named = await Promise.all(ids.map((id) => store.job(id)));
  for (const job of named) if (job !== undefined) rejectInternalQueue(job.queue);
  if (named.length > 0 && !named.includes(undefined)) return { ids };
  if (named.filter((job) => job !== undefined).length > 1) throw noSuchJob(command.filter[named.indexOf(undefined)]);

  const filter = await jobFilter(command, store, nowMs);
  requireDeliberate(filter, command);
  if (filter.id === undefined) return { all: filter };
  // A filter matches the start of an id, but "abcde-1" must not change "abcde-10".
  for await (const { id } of matchingJobs(store, filter)) if (id === filter.id) return { ids: [id] };
  throw noSuchJob(filter.id);
}

function noSuchJob(id: string | undefined): CommandError {
  return new CommandError(EXIT.rejected, `No job with the id "${id}" matches.`, 'Nothing was changed.');
}

/** Rejects filters that select more than was probably meant: there is no confirmation before jobs are changed. */
function requireDeliberate(filter: JobFilter, command: ChangeCommand): void {
  rejectInternalQueue(filter.queue ?? '');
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

/** @returns the number of jobs changed */
async function applyAll(
  target: PlanRequest,
  asOf: string,
  states: readonly JobState[],
  apply: (selection: Selection) => Promise<ActionOutcome>,
): Promise<number> {
  if ('ids' in target) return (await apply({ ids: target.ids })).done;
  let done = 0;
  for (const state of states) {
    const batch = { all: { ...target.all, state }, asOf, limit: STORE_LIMITS.pieceJobsMax };
    let cursor: string | undefined;
    do {
      const outcome = await apply(cursor === undefined ? batch : { ...batch, cursor });
      done += outcome.done;
      cursor = outcome.next;
    } while (cursor !== undefined);
  }
  return done;
}
