import type { QueuesResponse } from '@holdfast/contract';
import { useSearch } from 'wouter';
import table from '../../components/data/table.module.css';
import { EmptyState } from '../../components/feedback/empty-state.js';
import { Skeleton } from '../../components/feedback/skeleton.js';
import { PageHeader } from '../../components/page-header.js';
import { QueryBoundary } from '../../errors/query-boundary.js';
import { RangeNotice, RangePicker } from '../../history/range-picker.js';
import { useRangeQuery } from '../../history/use-history.js';
import { FAST_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { Pager, pagerText } from '../pager.js';
import { usePagination, withLoadingState } from '../pagination.js';
import { SearchField } from '../search-field.js';
import { paramOf } from '../search-params.js';
import { QUEUE_SORTS } from './queue-order.js';
import QueueTable from './queue-table.js';
import styles from './queue-table.module.css';
import { queuesText as text } from './queues-text.js';

const PAGE_ROWS = 25;

/** The server filters, sorts and pages the queues, so the cost of the page does not grow with their number. */
export default function QueuesPage() {
  const params = useSearch();
  const search = paramOf(params, 'q');
  const order = {
    sort: QUEUE_SORTS.find((sort) => sort === paramOf(params, 'sort')) ?? 'status',
    reverse: paramOf(params, 'reverse') !== undefined,
  };
  const pagination = usePagination();
  const query = { search, ...order, offset: pagination.cursor, limit: PAGE_ROWS };
  const list = useRangeQuery<QueuesResponse>(['queues'], query, useRefresh(FAST_REFRESH_MS));
  const pages = withLoadingState(pagination, list.isPlaceholderData);
  const end = Number(pagination.cursor ?? 0) + PAGE_ROWS;
  return (
    <>
      <PageHeader title={text.title}>
        <RangePicker />
      </PageHeader>
      <RangeNotice />
      <div className={styles.search}>
        <SearchField text={search} label={text.search} placeholder={text.search} />
      </div>
      <QueryBoundary query={list} loading={<Skeleton rows={12} label={text.loading} />}>
        {(response) => {
          const { queues, total } = response;
          if (total.value === 0) return <NoQueues title={search === undefined ? text.empty : text.noMatch} />;
          const next = end < total.value ? String(end) : undefined;
          return (
            <>
              {queues.length === 0 ? (
                <NoQueues title={pagerText.emptyPage} />
              ) : (
                <QueueTable response={response} order={order} listKey={`${params} ${pages.isLoading}`} />
              )}
              <Pager pages={pages} rows={queues.length} pageRows={PAGE_ROWS} next={next} total={total} />
            </>
          );
        }}
      </QueryBoundary>
    </>
  );
}

function NoQueues({ title }: { readonly title: string }) {
  return (
    <div className={table.frame}>
      <EmptyState title={title} />
    </div>
  );
}
