import type { IconName } from '../components/icon.js';
import { layoutText } from './layout-text.js';

export interface PageEntry {
  readonly path: string;
  readonly key: string;
  readonly icon: IconName;
  readonly title: string;
}

/** The pages in sidebar order. Pressing `g` and then `key` opens a page. */
export const PAGES: readonly PageEntry[] = [
  { path: '/', key: 'o', icon: 'overview', title: layoutText.pages.overview },
  { path: '/queues', key: 'q', icon: 'queues', title: layoutText.pages.queues },
  { path: '/jobs', key: 'j', icon: 'jobs', title: layoutText.pages.jobs },
  { path: '/dead', key: 'd', icon: 'dead', title: layoutText.pages.dead },
  { path: '/flows', key: 'f', icon: 'flows', title: layoutText.pages.flows },
  { path: '/schedules', key: 'c', icon: 'schedules', title: layoutText.pages.schedules },
  { path: '/leases', key: 'l', icon: 'leases', title: layoutText.pages.leases },
  { path: '/storage', key: 's', icon: 'storage', title: layoutText.pages.storage },
  { path: '/alerts', key: 'n', icon: 'alerts', title: layoutText.pages.alerts },
  { path: '/activity', key: 'a', icon: 'activity', title: layoutText.pages.activity },
];

const SECTIONS: Readonly<Record<string, string>> = {
  '/queue': '/queues',
  '/flow': '/flows',
  '/schedule': '/schedules',
};

/** The sidebar entry that a path belongs to. */
export function sectionOf(path: string): string {
  return SECTIONS[path] ?? path;
}
