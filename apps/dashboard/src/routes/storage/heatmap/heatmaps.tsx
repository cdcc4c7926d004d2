import type { RecoveryReport, StorageResponse } from '@holdfast/contract';
import { useLocation, useSearch } from 'wouter';
import { SelectField } from '../../../components/controls/field.js';
import { Fold } from '../../../components/fold.js';
import { paramOf, withParams } from '../../search-params.js';
import { storageText } from '../storage-text.js';
import { DURATIONS } from './durations.js';
import { HeatmapChart } from './heatmap-chart.js';

const { heatmap: text } = storageText;

/** The heatmap of one latency metric, which is stored in the URL. */
export function LatencyHeatmap({ recovery }: { readonly recovery: RecoveryReport }) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const measure = DURATIONS.find((known) => known === paramOf(search, 'measure')) ?? 'sync';
  const select = (
    <SelectField
      label={text.measure}
      value={measure}
      onChange={(event) => navigate(`${path}${withParams(search, { measure: event.target.value })}`)}
    >
      {DURATIONS.map((known) => (
        <option key={known} value={known}>
          {text.measures[known].title}
        </option>
      ))}
    </SelectField>
  );
  return <HeatmapChart measure={measure} recovery={recovery} tools={select} />;
}

export function CommitSizes({ response }: { readonly response: StorageResponse }) {
  return (
    <Fold title={storageText.commitSizes} note={storageText.commitsNote(response)}>
      <HeatmapChart measure="commitRecords" recovery={response.report.recovery} />
    </Fold>
  );
}
