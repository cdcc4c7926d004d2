import type { ReactNode } from 'react';
import { Link, useSearch } from 'wouter';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Icon } from '../../components/icon.js';
import { withParams } from '../search-params.js';
import type { QueueOrder } from './queue-order.js';
import styles from './queue-table.module.css';
import { queuesText } from './queues-text.js';

const { columns } = queuesText;

interface QueueTableHeadProps {
  /** Makes the headers links that change the order. */
  readonly order: QueueOrder | undefined;
  readonly showStatus: boolean;
}

export function QueueTableHead({ order, showStatus }: QueueTableHeadProps) {
  const search = useSearch();
  const head = (
    sort: Exclude<QueueOrder['sort'], 'scheduled'>,
    className: string | undefined,
    hint?: string,
  ): ReactNode => {
    const label = sort === 'rate' ? <RateLegend /> : columns[sort];
    const isCurrent = order?.sort === sort;
    const direction = (sort === 'name') === order?.reverse ? 'descending' : 'ascending';
    const reverse = isCurrent && !order.reverse ? 'true' : undefined;
    return (
      <th scope="col" className={className} title={hint} aria-sort={isCurrent ? direction : undefined}>
        {order === undefined ? (
          label
        ) : (
          <Link href={`/queues${withParams(search, { sort, reverse, cursor: undefined })}`} className={styles.sort}>
            {label}
            {isCurrent && <Icon name="down" size={10} />}
          </Link>
        )}
      </th>
    );
  };
  return (
    <thead>
      <tr>
        {head('name', styles.name)}
        {showStatus && head('status', styles.status)}
        {head('ready', classNames(table.number, styles.count))}
        {head('leased', classNames(table.number, styles.count, styles.running))}
        {head('retrying', classNames(table.number, styles.roomy), columns.retryingHint)}
        {head('upcoming', classNames(table.number, styles.wide), columns.upcomingHint)}
        {head('dead', classNames(table.number, styles.count))}
        {head('completed', classNames(table.number, styles.count, styles.widest), columns.completedHint)}
        {head('oldest', classNames(table.number, styles.oldest))}
        {head('rate', classNames(table.number, styles.rate), columns.ratesHint)}
        <th scope="col" className={styles.spark}>
          {columns.throughput}
        </th>
        <th scope="col" className={styles.actions}>
          <span className={styles.hidden}>{columns.actions}</span>
        </th>
      </tr>
    </thead>
  );
}

/** Its colours also serve as the legend for the sparklines. */
function RateLegend() {
  const { enqueued, completed, failed, unit } = columns.rates;
  return (
    <>
      {enqueued} · <span className={styles.out}>{completed}</span> · <span className={styles.failed}>{failed}</span>{' '}
      {unit}
    </>
  );
}
