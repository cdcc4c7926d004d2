import { useLocation, useSearch } from 'wouter';
import { useFeature } from '../../api/meta.js';
import { useCounts, useQueueNames } from '../../api/overview.js';
import { PageHeader } from '../../components/page-header.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { QueueFilter } from '../jobs/filter/queue-filter.js';
import { RedriveButton, useRedriveIfAllowed } from '../redrive/redrive-button.js';
import { redriveText } from '../redrive/redrive-text.js';
import { SearchField } from '../search-field.js';
import { paramOf, withParams } from '../search-params.js';
import { ViewTabs } from '../view-tabs.js';
import { type DeadFilter, DeadGroups } from './dead-groups.js';
import styles from './dead-groups.module.css';
import { DeadJobs } from './dead-jobs.js';
import { deadText } from './dead-text.js';
import { NoDeadJobs, NoMatchingErrors } from './empty-states.js';

const REDRIVE_ALL_KEY = 'R';

const VIEWS = [
  { view: undefined, label: deadText.byError },
  { view: 'jobs', label: deadText.byJob },
];

/** Lists dead jobs, either grouped by error or individually. */
export default function DeadPage() {
  const search = useSearch();
  const filter = { queue: paramOf(search, 'queue'), text: paramOf(search, 'q') };
  const grouped = useFeature('deadGroups') && paramOf(search, 'view') !== 'jobs';
  return (
    <>
      <DeadHeader {...filter} />
      <DeadTabs grouped={grouped} />
      <div className={styles.search}>
        <SearchField text={filter.text} label={deadText.searchLabel} placeholder={deadText.searchPlaceholder} />
      </div>
      {grouped ? <DeadGroups {...filter} /> : <ByJob {...filter} />}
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
  const request = { kind: 'allDead' as const, queue };
  const { redrive } = useRedriveIfAllowed();
  useShortcuts(total === 0 ? {} : { [REDRIVE_ALL_KEY]: () => redrive(request) });
  return (
    <PageHeader title={deadText.title}>
      <QueueFilter
        queues={queues}
        queue={queue}
        onQueue={(next) => navigate(`${path}${withParams(search, { queue: next, cursor: undefined })}`)}
      />
      {total > 0 && <RedriveButton request={request} label={redriveText.all(total)} />}
    </PageHeader>
  );
}

function ByJob({ queue, text }: DeadFilter) {
  return (
    <DeadJobs
      scope={{ ...(queue && { queue }), ...(text && { errorText: text }) }}
      empty={text === undefined ? <NoDeadJobs queue={queue} /> : <NoMatchingErrors queue={queue} text={text} />}
    />
  );
}

function DeadTabs({ grouped }: { readonly grouped: boolean }) {
  if (!useFeature('deadGroups')) return null;
  return <ViewTabs label={deadText.views} views={VIEWS} current={grouped ? undefined : 'jobs'} />;
}
