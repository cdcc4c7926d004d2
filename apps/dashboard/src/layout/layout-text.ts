import { formatAge, formatClock } from '../format/time.js';

export const layoutText = {
  product: 'Holdfast',
  navigation: 'Pages',
  skip: 'Skip to content',
  pages: {
    overview: 'Overview',
    jobs: 'Jobs',
    dead: 'Dead letters',
    flows: 'Flows',
    schedules: 'Schedules',
    leases: 'Leases',
    storage: 'Storage',
    activity: 'Activity',
  },
  deadCount: (count: string) => `${count} dead`,
  live: (ageMs: number) => `Live · ${formatAge(ageMs)} ago`,
  paused: (atMs: number) => `Paused · ${formatClock(atMs)}`,
  stale: (atMs: number) => `Stale since ${formatClock(atMs)}`,
  waiting: 'No data yet',
  pause: 'Pause refresh',
  resume: 'Resume refresh',
  help: 'Keyboard shortcuts',
  palette: 'Commands',
  paletteKey: /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘ K' : 'Ctrl K',
  zones: { local: 'Local time', utc: 'UTC' },
  zoneNote: 'Switch between local time and UTC',
  theme: 'Theme',
  themes: { light: 'Light', system: 'System', dark: 'Dark' },
  close: 'Close',
  results: 'Results',
  dismiss: 'Dismiss',
  shortcutsOn: 'Single-key shortcuts',
  shortcutsOnNote: 'Turn these off if they interfere with speech input or a screen reader.',
  pageTitle: (page: string, environment: string | undefined) =>
    environment === undefined ? `${page} · Holdfast` : `${page} · ${environment} · Holdfast`,
  storeHealth: {
    opening: 'The store is opening',
    full: 'The disk is full: new jobs are rejected',
    failed: 'The store has failed',
    closed: 'The store is closed',
    open: 'The store is open',
  },
  readOnly: 'Read-only',
  readOnlyAsOf: (time: string) => `Read-only: showing jobs as of ${time}`,
  role: (role: string, actor: string) => `${actor} (${role})`,
  notFound: 'Page not found',
  notFoundNote: 'Check the URL for typos.',
  goTo: 'Go to',
  toOverview: 'Go to the overview',
} as const;

/** The shortcuts listed in the help dialog, after those that open a page. */
export const shortcutGroups = [
  {
    title: 'Lists',
    keys: [
      ['j', 'Next row'],
      ['k', 'Previous row'],
      ['Enter', 'Open the row'],
      ['Esc', 'Close the panel or dialog'],
      ['/', 'Focus the filter'],
      ['x', 'Select the row'],
      ['r', 'Retry the selection, the open job, or the focused job or error group'],
      ['#', 'Delete the selection, the open job, or the focused job'],
      ['R', 'Retry all dead jobs shown'],
    ],
  },
  {
    title: 'Everywhere',
    keys: [
      ['Ctrl K', 'Search pages, queues and actions'],
      ['u', 'Undo an operation that has not started'],
      ['.', 'Pause or resume refresh'],
      ['?', 'Show this list'],
    ],
  },
] as const;
