import { useMemo } from 'react';
import { mountPath } from '../../../mount.js';
import { StoredSetting, useSetting } from '../../../settings/stored-setting.js';
import { useDisplayedZone } from '../../../settings/time-zone.js';
import { formatJobsView, type JobsView, parseJobsView } from '../jobs-view.js';

/** A named filter, stored as the query string of the Jobs page. */
export interface SavedView {
  readonly name: string;
  readonly search: string;
}

const VIEWS_MAX = 50;
export const VIEW_NAME_MAX = 60;

/** Stored per mount path, because another dashboard on the same origin has different queues. */
export const savedViews = new StoredSetting<readonly SavedView[]>(`jobViews ${mountPath()}`, [], isViews);

/** Views that 0.5.0 or earlier saved have no `tz`. Their dates stay in the displayed zone. */
export function useSavedViews(): readonly SavedView[] {
  const views = useSetting(savedViews);
  const zone = useDisplayedZone();
  return useMemo(
    () => views.map(({ name, search }) => ({ name, search: formatJobsView(parseJobsView(search, zone)) })),
    [views, zone],
  );
}

/** The query string to save for a view, without the page cursor and the open job. */
export function searchToSave({ cursor: _cursor, job: _job, ...view }: JobsView): string {
  return formatJobsView(view);
}

/** Replaces any view with the same name. */
export function saveView(name: string, search: string): void {
  savedViews.update((views) => {
    const others = views.filter((view) => view.name !== name);
    return [...others, { name, search }].slice(-VIEWS_MAX).toSorted((a, b) => a.name.localeCompare(b.name));
  });
}

export function deleteView(name: string): void {
  savedViews.update((views) => views.filter((view) => view.name !== name));
}

function isViews(value: unknown): value is readonly SavedView[] {
  return (
    Array.isArray(value) &&
    value.every(
      (view: unknown) =>
        typeof view === 'object' &&
        view !== null &&
        'name' in view &&
        typeof view.name === 'string' &&
        'search' in view &&
        typeof view.search === 'string' &&
        // Accept only a query string, so that a stored value cannot link to another page.
        /^(\?|$)/.test(view.search),
    )
  );
}
