import { Link, useLocation, useSearch } from 'wouter';
import { classNames } from '../components/class-names.js';
import { withParams } from './search-params.js';
import tabs from './view-tabs.module.css';

interface ViewTabsProps {
  readonly label: string;
  /** `view` is the value of the `view` URL parameter. The default view has none. */
  readonly views: readonly { readonly view: string | undefined; readonly label: string }[];
  readonly current: string | undefined;
}

/** Switches between the views of a page. Links rather than ARIA tabs, because each has a URL. */
export function ViewTabs({ label, views, current }: ViewTabsProps) {
  const [path] = useLocation();
  const search = useSearch();
  return (
    <nav className={tabs.tabs} aria-label={label}>
      {views.map(({ view, label }) => (
        <Link
          key={label}
          href={`${path}${withParams(search, { view, cursor: undefined })}`}
          aria-current={view === current ? 'true' : undefined}
          className={classNames(tabs.tab, view === current && tabs.current)}
        >
          {label}
        </Link>
      ))}
    </nav>
  );
}
