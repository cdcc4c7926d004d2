import type { ScheduleQuery, ShownSchedule } from '@holdfast/contract';
import { useQuery } from '@tanstack/react-query';
import { Link, useSearch } from 'wouter';
import { isNotFound } from '../../../api/problem.js';
import { scheduleQuery } from '../../../api/schedules.js';
import { Skeleton } from '../../../components/feedback/skeleton.js';
import { PageHeader } from '../../../components/page-header.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { QueryBoundary, useLastError } from '../../../errors/query-boundary.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { FAST_REFRESH_MS, useRefresh } from '../../../live/refresh.js';
import layout from '../../queue/queue.module.css';
import { paramOf } from '../../search-params.js';
import { ScheduleActions } from '../actions/schedule-actions.js';
import { Definition, JobTemplate } from './definition.js';
import { NextTicks, RecentActions, RecentTicks } from './history.js';
import { ScheduleBanners } from './schedule-banners.js';
import { scheduleText as text } from './schedule-text.js';

/** One schedule, named by the `queue` and `key` URL parameters. */
export default function SchedulePage() {
  const search = useSearch();
  const [queue, key] = [paramOf(search, 'queue'), paramOf(search, 'key')];
  return (
    <div className={layout.page}>
      {queue === undefined || key === undefined ? (
        <NotFound detail={text.incompleteLink} />
      ) : (
        <LiveSchedule key={JSON.stringify([queue, key])} name={{ queue, key }} />
      )}
    </div>
  );
}

function LiveSchedule({ name }: { readonly name: ScheduleQuery }) {
  const query = useQuery(scheduleQuery(name, useRefresh(FAST_REFRESH_MS)));
  const error = useLastError(query);
  if (error !== null && isNotFound(error))
    return <NotFound detail={error.message} wasShown={query.data !== undefined} />;
  return (
    <>
      {query.data === undefined && <PageHeader title={text.title} />}
      <QueryBoundary query={query} loading={<Skeleton rows={10} label={text.loading} />}>
        {({ schedule, serverTimeMs }) => <Schedule schedule={schedule} nowMs={serverTimeMs} />}
      </QueryBoundary>
    </>
  );
}

function Schedule({ schedule, nowMs }: { readonly schedule: ShownSchedule; readonly nowMs: number }) {
  return (
    <>
      <PageHeader title={visibleText(schedule.key)} note={text.title}>
        <ScheduleActions schedule={schedule} />
      </PageHeader>
      <ScheduleBanners schedule={schedule} nowMs={nowMs} />
      <div className={layout.sections}>
        <div className={layout.pair}>
          <Definition schedule={schedule} />
          <NextTicks schedule={schedule} />
        </div>
        <RecentTicks schedule={schedule} />
        <div className={layout.pair}>
          <JobTemplate job={schedule.job} />
          <RecentActions schedule={schedule} />
        </div>
      </div>
    </>
  );
}

function NotFound({ detail, wasShown = false }: { readonly detail: string; readonly wasShown?: boolean }) {
  return (
    <>
      <PageHeader title={wasShown ? text.deleted : text.notFound} />
      <p>
        <VisibleText text={detail} />
      </p>
      <p>
        <Link href="/schedules">{text.allSchedules}</Link>
      </p>
    </>
  );
}
