import type { RecoveryReport } from '@holdfast/contract';
import { useLocation, useSearch } from 'wouter';
import { paramOf, withParams } from '../../search-params.js';
import styles from '../storage.module.css';
import { storageText } from '../storage-text.js';
import { DURATIONS } from './durations.js';
import { HeatmapChart } from './heatmap-chart.js';

const { heatmap: text } = storageText;

/** Heatmaps of one latency metric, which is stored in the URL, and of commit size. */
export function Heatmaps({ recovery }: { readonly recovery: RecoveryReport }) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const measure = DURATIONS.find((known) => known === paramOf(search, 'measure')) ?? 'sync';
  return (
    <>
      <label className={styles.measure}>
        <span>{text.measure}</span>
        <select
          value={measure}
          onChange={(event) => navigate(`${path}${withParams(search, { measure: event.target.value })}`)}
        >
          {DURATIONS.map((known) => (
            <option key={known} value={known}>
              {text.durations[known].title}
            </option>
          ))}
        </select>
      </label>
      <div className={styles.charts}>
        <HeatmapChart key={measure} {...text.durations[measure]} measure={measure} recovery={recovery} />
        <HeatmapChart {...storageText.commits} measure="commitRecords" recovery={recovery} />
      </div>
    </>
  );
}
