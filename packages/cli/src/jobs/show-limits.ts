import type {
  GroupDefaults,
  GroupsResponse,
  JobStore,
  LimitOverride,
  LimitUse,
  QueueLimitStatus,
} from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, countText, exactDuration } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { failingJobText } from './failing-job-text.js';
import { pauseText, timeText } from './job-text.js';
import { requireQueue } from './queue-names.js';

interface LimitsCommand extends StoreCommand<'limits'> {
  readonly queue: string;
  /** Lists only the groups whose keys start with this text. */
  readonly prefix?: string;
  readonly limit: number;
}

interface Limited {
  readonly limits: GroupDefaults;
  readonly override?: LimitOverride;
  readonly use?: LimitUse;
}

type ShownGroup = GroupsResponse['groups'][number];
type ScopeRow = Limited & { readonly scope: string };

const BOUNDS: readonly Column<Limited>[] = [
  { title: 'CONCURRENCY', text: ({ limits, use }) => usedText(use?.leased, limits.ordered ? 1 : limits.concurrency) },
  { title: 'RATE', text: rateText },
];

const SCOPE_COLUMNS: readonly Column<ScopeRow>[] = [
  { title: 'SCOPE', text: ({ scope }) => scope },
  ...BOUNDS,
  { title: '', text: (row) => notesOf(row).join('; ') },
];

const GROUP_COLUMNS: readonly Column<ShownGroup>[] = [
  { title: 'GROUP', text: ({ group }) => group },
  { title: 'QUEUED', alignRight: true, text: ({ waiting }) => countText(waiting) },
  { title: 'RUNNING', alignRight: true, text: ({ leased }) => countText(leased) },
  { title: 'OLDEST', text: ({ head }) => (head === undefined ? '' : timeText(head.enqueuedAtMs)) },
  ...BOUNDS,
  { title: '', text: (group) => groupNotesOf(group).join('; ') },
];

/** Prints a queue's limits with their use, and its held, paused and largest groups. */
export async function showLimits(command: LimitsCommand, store: JobStore, context: CommandContext): Promise<ExitCode> {
  const { out, err } = context;
  const { queue, limit, prefix = '' } = command;
  const { limits } = (await operatorOn(store, context)).views;
  const [status, { groups, total }] = await Promise.all([limits.ofQueue(queue), limits.list({ queue, limit, prefix })]);
  const scopes = scopesOf(status);
  // Limits can be stored before their queue has its first job.
  if (groups.length === 0 && scopes.every((row) => Object.keys(row.limits).length === 0))
    await requireQueue(store, queue);
  if (command.json) {
    out.jsonLines({ queue, limits: status, groups, total });
    return EXIT.ok;
  }
  for (const line of tableLines(SCOPE_COLUMNS, scopes)) out.line(line);
  if (groups.length > 0) for (const line of ['', ...tableLines(GROUP_COLUMNS, groups)]) out.line(line);
  else if (prefix !== '') err.line('No group matches.');
  if (total.value > groups.length) {
    const all = `${total.relation === 'exact' ? '' : 'at least '}${counted(total.value, 'group')}`;
    err.line(`Showing ${groups.length} of ${all}. Use --limit or --prefix to see others.`);
  }
  return EXIT.ok;
}

function scopesOf({ queue, groups, limiters }: QueueLimitStatus): ScopeRow[] {
  return [
    { ...queue, scope: 'queue' },
    { ...groups, scope: 'each group' },
    ...limiters.map((row) => ({ ...row, scope: `limiter ${row.name}${row.limits.perGroup ? ', each group' : ''}` })),
  ];
}

function usedText(used: number | undefined, max: number | null | undefined): string {
  if (!max) return 'no limit';
  return used === undefined ? countText(max) : `${countText(used)} of ${countText(max)}`;
}

function rateText({ limits: { rate }, use }: Limited): string {
  const period = rate ? ` per ${exactDuration(rate.perMs)}${rate.spread ? ', spread' : ''}` : '';
  return usedText(use?.started, rate?.max) + period;
}

function notesOf({ limits, override, use }: Limited): string[] {
  return [
    limits.ordered && `ordered${limits.onDead === 'continue' ? ', continues after a dead job' : ''}`,
    limits.weight && `weight ${limits.weight}`,
    use?.heldUntilMs && `held by RateLimited until ${timeText(use.heldUntilMs)}`,
    override && `overridden by ${override.actor}${override.reason === undefined ? '' : ` (${override.reason})`}`,
  ].filter((note) => typeof note === 'string');
}

function groupNotesOf(group: ShownGroup): string[] {
  const { head, paused, failing } = group;
  return [
    ...(head?.state === 'dead' ? [`held by the dead job ${head.id}`] : []),
    ...(paused === undefined ? [] : [pauseText(paused)]),
    ...notesOf(group),
    ...(failing === undefined ? [] : [`held by ${failingJobText(failing)}`]),
  ];
}
