import type { QueueNamesResponse } from '@holdfast/contract';
import { visibleName, visibleText } from '../../format/untrusted-text.js';
import { PAGES } from '../../layout/pages.js';
import type { Theme } from '../../settings/theme.js';
import type { ActionRequest } from '../actions/action-dialog-provider.js';
import { redriveAllRequest } from '../bulk/redrive-requests.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { formatJobsView, type JobsView, withFilterText } from '../jobs/jobs-view.js';
import type { SavedView } from '../jobs/views/saved-views.js';
import { queueHref } from '../queue/queue-href.js';
import { SCHEDULE_WARNINGS_HREF, schedulesHref } from '../schedules/schedule-href.js';
import { paletteText } from './palette-text.js';

export interface Command {
  readonly group: keyof typeof paletteText.groups;
  readonly label: string;
  /** The equivalent keyboard shortcut. */
  readonly key?: string;
  readonly run: () => void;
}

/** The data and callbacks that commands need, injected so that they can be tested without rendering. */
export interface CommandContext {
  readonly queues: QueueNamesResponse['queues'];
  readonly views: readonly SavedView[];
  /** If false, only commands that change nothing on the server are offered. */
  readonly canOperate: boolean;
  go(path: string): void;
  openDialog(request: ActionRequest): void;
  resume(queue: string): void;
  togglePause(): void;
  toggleTimeZone(): void;
  theme(theme: Theme): void;
}

const THEMES: readonly Theme[] = ['light', 'dark', 'system'];

export function commandsOf(context: CommandContext): readonly Command[] {
  const pages = PAGES.map((page) => ({
    group: 'go' as const,
    label: page.title,
    key: `g ${page.key}`,
    run: () => context.go(page.path),
  }));
  const themes = THEMES.map((theme) => ({
    group: 'action' as const,
    label: paletteText.theme[theme],
    run: () => context.theme(theme),
  }));
  const views = context.views.map(({ name, search }) => ({
    group: 'go' as const,
    label: paletteText.view(visibleText(name)),
    run: () => context.go(`/jobs${search}`),
  }));
  return [
    ...pages,
    { group: 'go', label: paletteText.scheduleWarnings, run: () => context.go(SCHEDULE_WARNINGS_HREF) },
    ...views,
    ...context.queues.flatMap((queue) => queueCommands(queue, context)),
    ...(context.canOperate
      ? [
          {
            group: 'action' as const,
            label: paletteText.redriveAll,
            run: () => context.openDialog(redriveAllRequest()),
          },
        ]
      : []),
    { group: 'action', label: paletteText.pauseRefresh, key: '.', run: context.togglePause },
    { group: 'action', label: paletteText.timeZone, run: context.toggleTimeZone },
    ...themes,
  ];
}

function queueCommands(
  { name, isPaused, hasDeadJobs }: CommandContext['queues'][number],
  context: CommandContext,
): readonly Command[] {
  const path = encodeURIComponent(name);
  const shown = visibleName(name);
  const group = 'queue' as const;
  const views = [
    { group, label: shown, run: () => context.go(queueHref(name)) },
    { group, label: paletteText.jobsOf(shown), run: () => context.go(`/jobs?queue=${path}`) },
    { group, label: paletteText.deadOf(shown), run: () => context.go(`/dead?queue=${path}`) },
    { group, label: paletteText.schedulesOf(shown), run: () => context.go(schedulesHref(name)) },
  ];
  if (!context.canOperate) return views;
  const pause = !isPaused
    ? { group, label: paletteText.pause(shown), run: () => context.openDialog({ kind: 'pause', queue: name }) }
    : { group, label: paletteText.resume(shown), run: () => context.resume(name) };
  const drain = {
    group,
    label: paletteText.drain(shown),
    run: () =>
      context.openDialog({
        kind: 'bulk',
        target: { action: { kind: 'drain' }, selection: { filter: { queue: name } } },
      }),
  };
  const redrive = {
    group,
    label: paletteText.redriveAllOf(shown),
    run: () => context.openDialog(redriveAllRequest(name)),
  };
  return [...views, pause, drain, ...(hasDeadJobs ? [redrive] : [])];
}

/**
 * Commands that treat the typed text as a search, job ID, job name or error text.
 * @param sampleId The ID of any job. Many order numbers look like IDs, but only IDs share its prefix.
 */
export function searchesFor(text: string, go: (path: string) => void, sampleId?: string): readonly Command[] {
  if (text === '') return [];
  const shown = visibleText(text);
  const command = (label: string, view: JobsView): Command => ({
    group: 'job',
    label,
    run: () => go(`/jobs${formatJobsView(view)}`),
  });
  const search = command(paletteText.search(shown), withFilterText({}, text));
  const open = command(paletteText.openJob(shown), { job: text });
  const isId = sampleId !== undefined && text.startsWith(`${sampleId.split('-')[0]}-`);
  return [
    ...(isId ? [open, search] : [search, open]),
    command(paletteText.findName(shown), { name: text }),
    command(paletteText.findError(shown), { q: token('error', text) }),
  ];
}

/**
 * The commands whose label contains every typed word. An equal label comes first, and then those that
 * start with the first word.
 */
export function matching(commands: readonly Command[], text: string): readonly Command[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const found = commands.filter(({ label }) => words.every((word) => label.toLowerCase().includes(word)));
  const begins = ({ label }: Command) => (label.toLowerCase().startsWith(words[0] ?? '') ? 0 : 1);
  const differs = ({ label }: Command) => Number(label.toLowerCase() !== words.join(' '));
  return found.toSorted((one, other) => differs(one) - differs(other) || begins(one) - begins(other));
}
