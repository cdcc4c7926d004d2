import type { QueueStatisticsResponse } from '@holdfast/contract';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { useHistory } from '../../history/use-history.js';
import { Panel } from './panel.js';
import styles from './queue.module.css';
import { queueText } from './queue-text.js';

const text = queueText.timings;
const PERCENTILES = ['p50Ms', 'p95Ms', 'p99Ms', 'maxMs'] as const;
const MEASURES = ['wait', 'run'] as const;

/** Percentiles of every attempt in the time range or, with history turned off, of a sample of retained jobs. */
export function Timings({ statistics }: { readonly statistics: QueueStatisticsResponse }) {
  const history = useHistory(statistics.queue).data;
  if (history === undefined) return null;
  const timings = history.recording ? history.totals : statistics.timings;
  const note = history.recording ? text.basis(history.totals.run?.count ?? 0) : sampleNote(statistics);
  if (timings?.run === undefined) return <Panel title={text.title} note={note} />;
  return (
    <Panel title={text.title} note={note}>
      <table className={classNames(table.table, table.figures, styles.timings)}>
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
                <DurationCell key={percentile} ms={timings[measure]?.[percentile]} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className={classNames(styles.note, styles.footnote)}>
        {history.recording ? text.definition : text.sampleDefinition}
      </p>
    </Panel>
  );
}

function sampleNote({ timings, sample, serverTimeMs }: QueueStatisticsResponse): string {
  return timings === undefined ? text.empty : text.sampleBasis(sample.completed, timings, serverTimeMs);
}

function DurationCell({ ms }: { readonly ms: number | undefined }) {
  if (ms === undefined) return <td className={classNames(table.number, table.muted)}>{queueText.noData}</td>;
  return <td className={table.number}>{text.duration(ms)}</td>;
}
