import { Link, useLocation, useSearch } from 'wouter';
import { useFeature } from '../../api/meta.js';
import { classNames } from '../../components/class-names.js';
import tabs from '../jobs/filter/state-tabs.module.css';
import { withParams } from '../search-params.js';
import { deadText } from './dead-text.js';

/** Links rather than ARIA tabs, because each has a URL. */
export function DeadTabs({ grouped }: { readonly grouped: boolean }) {
  const [path] = useLocation();
  const search = useSearch();
  if (!useFeature('deadGroups')) return null;
  const href = (view: string | undefined) => `${path}${withParams(search, { view, cursor: undefined })}`;
  return (
    <nav className={tabs.tabs} aria-label={deadText.views}>
      <Tab href={href(undefined)} current={grouped} label={deadText.byError} />
      <Tab href={href('jobs')} current={!grouped} label={deadText.byJob} />
    </nav>
  );
}

function Tab({ href, current, label }: { readonly href: string; readonly current: boolean; readonly label: string }) {
  return (
    <Link
      href={href}
      aria-current={current ? 'true' : undefined}
      className={classNames(tabs.tab, current && tabs.current)}
    >
      {label}
    </Link>
  );
}
