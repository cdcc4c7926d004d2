import type { QueueStatisticsResponse } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { TwoLineText } from '../../components/text/two-line-text.js';
import { withParams } from '../search-params.js';
import { Panel, useFirstRows } from './panel.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';
import { DurationCell } from './timings.js';

const text = queueText.names;

export function JobNames({ statistics }: { readonly statistics: QueueStatisticsResponse }) {
  const { queue, names, sample } = statistics;
  const { rows, more } = useFirstRows(names);
  if (names.length === 0) return <Panel title={text.title} note={text.empty} />;
  return (
    <Panel title={text.title} note={text.basis(statistics)}>
      <table className={table.table}>
        <thead>
          <tr>
            <th scope="col">{text.columns.name}</th>
            {[text.columns.share, text.columns.p50, text.columns.p95].map((column) => (
              <th key={column} scope="col" className={classNames(table.number, styles.narrow)}>
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, newest, run }) => (
            <tr key={name}>
              <td>
                <Link href={`/jobs${withParams('', { queue, name })}`} className={styles.name}>
                  <TwoLineText text={name} />
                </Link>
              </td>
              <td className={table.number}>{text.share(newest, sample.newest)}</td>
              <DurationCell ms={run?.p50Ms} />
              <DurationCell ms={run?.p95Ms} />
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </Panel>
  );
}
