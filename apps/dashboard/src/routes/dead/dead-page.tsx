import { useQuery } from '@tanstack/react-query';
import { Link, useLocation, useSearch } from 'wouter';
import { deadGroupsQuery } from '../../api/dead-groups.js';
import { useCounts, useQueueNames } from '../../api/overview.js';
import { PageHeader } from '../../components/page-header.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { ActionButton, useDeniedReason } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { redriveAllRequest } from '../bulk/redrive-requests.js';
import { QueueFilter } from '../jobs/filter/queue-filter.js';
import { SearchField } from '../search-field.js';
import { paramOf, withParams } from '../search-params.js';
import { ViewTabs } from '../view-tabs.js';
import { type DeadFilter, DeadGroups, groupsFilter } from './dead-groups.js';
import { DeadJobs } from './dead-jobs.js';
import styles from './dead-page.module.css';
import { deadText } from './dead-text.js';
import { NoDeadJobs, NoMatchingJobs } from './empty-states.js';

const REDRIVE_ALL_KEY = 'R';

const VIEWS = [
  { view: undefined, label: deadText.byError },
  { view: 'jobs', label: deadText.byJob },
];

/** Lists dead jobs, either grouped by error or individually. */
export default function DeadPage() {
  const search = useSearch();
  const typed = paramOf(search, 'q');
  // A pasted address often has a space around it.
  const filter = { queue: paramOf(search, 'queue'), text: typed?.trim() || undefined };
  const grouped = paramOf(search, 'view') !== 'jobs';
  return (
    <>
      <DeadHeader {...filter} />
      <ViewTabs label={deadText.views} views={VIEWS} current={grouped ? undefined : 'jobs'} />
      <div className={styles.search}>
        <SearchField text={typed} label={deadText.searchLabel} placeholder={deadText.searchPlaceholder} />
      </div>
      {!grouped && <ByJob {...filter} />}
      {grouped && (filter.text === undefined ? <DeadGroups {...filter} /> : <ErrorSearch {...filter} />)}
    </>
  );
}

function DeadHeader({ queue, text }: DeadFilter) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const queues = useQueueNames();
  const dead = useCounts(queue)?.counts.dead ?? 0;
  // During a search, "Retry all" would include the jobs that it hides.
  const total = text === undefined ? dead : 0;
  const openDialog = useActionDialog();
  const redriveAll = () => openDialog(redriveAllRequest(queue));
  const canOperate = useDeniedReason('operator') === undefined;
  useShortcuts(total > 0 && canOperate ? { [REDRIVE_ALL_KEY]: redriveAll } : {});
  return (
    <PageHeader title={deadText.title}>
      <QueueFilter
        queues={queues}
        queue={queue}
        onQueue={(next) => navigate(`${path}${withParams(search, { queue: next, cursor: undefined })}`)}
      />
      {total > 0 && (
        <ActionButton requiredRole="operator" onAction={redriveAll}>
          {deadText.redriveTotal(total)}
        </ActionButton>
      )}
    </PageHeader>
  );
}

/**
 * Shows the groups whose error matches, or else the jobs that match. A match in a payload holds for only some jobs of a
 * group, so the group's count and buttons would cover jobs that the user did not search for.
 */
function ErrorSearch(filter: DeadFilter) {
  const search = useSearch();
  const groups = useQuery(deadGroupsQuery(groupsFilter(filter), undefined, useRefresh(SLOW_REFRESH_MS)));
  if (groups.data?.groups.length === 0) return <ByJob {...filter} note={deadText.jobsFound} />;
  return (
    <>
      {groups.data !== undefined && (
        <p className={styles.found}>
          {deadText.errorsFound}{' '}
          <Link href={`/dead${withParams(search, { view: 'jobs', cursor: undefined })}`}>{deadText.searchJobs}</Link>
        </p>
      )}
      <DeadGroups {...filter} />
    </>
  );
}

function ByJob({ queue, text, note }: DeadFilter & { readonly note?: string }) {
  return (
    <DeadJobs
      scope={{ ...(queue && { queue }), ...(text && { text }) }}
      note={note && <p className={styles.found}>{note}</p>}
      empty={text === undefined ? <NoDeadJobs queue={queue} /> : <NoMatchingJobs />}
    />
  );
}
