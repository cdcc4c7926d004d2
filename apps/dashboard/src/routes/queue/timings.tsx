import type { QueueStatisticsResponse } from '@holdfast/contract';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { formatDuration } from '../../format/time.js';
import { Panel } from './panel.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

const text = queueText.timings;
const PERCENTILES = ['p50Ms', 'p95Ms', 'p99Ms', 'maxMs'] as const;
const MEASURES = ['wait', 'run'] as const;

export function Timings({ statistics }: { readonly statistics: QueueStatisticsResponse }) {
  const { timings, sample, serverTimeMs } = statistics;
  if (timings === undefined) return <Panel title={text.title} note={text.empty} />;
  return (
    <Panel title={text.title} note={text.basis(sample.completed, timings, serverTimeMs)}>
      <table className={classNames(table.table, styles.timings)}>
        <thead>
          <tr>
            <th scope="col">{text.columns.measure}</th>
            {PERCENTILES.map((percentile) => (
              <th key={percentile} scope="col" className={table.number}>
                {text.columns[percentile]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {MEASURES.map((measure) => (
            <tr key={measure}>
              <th scope="row">{text.rows[measure]}</th>
              {PERCENTILES.map((percentile) => (
                <DurationCell key={percentile} ms={timings[measure][percentile]} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className={classNames(styles.note, styles.footnote)}>{text.definition}</p>
    </Panel>
  );
}

/** Stores record attempts in whole milliseconds, so 0 means "less than one". */
export function DurationCell({ ms }: { readonly ms: number | undefined }) {
  if (ms === undefined) return <td className={classNames(table.number, table.muted)}>{queueText.noData}</td>;
  return <td className={table.number}>{ms < 1 ? text.belowResolution : formatDuration(ms)}</td>;
}
