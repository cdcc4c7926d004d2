import { StoredSetting, useSetting } from '../../../settings/stored-setting.js';

/** In display order. */
const COLUMNS = [
  'state',
  'job',
  'queue',
  'group',
  'worker',
  'priority',
  'size',
  'attempt',
  'duration',
  'enqueued',
  'when',
] as const;

export type JobColumn = (typeof COLUMNS)[number];
/** `error` and `preview` are chosen like columns, but are the two parts of the line below a job's name. */
export type OptionalColumn = Exclude<JobColumn, 'job' | 'duration'> | 'error' | 'preview';

export const OPTIONAL_COLUMNS: readonly OptionalColumn[] = [
  ...COLUMNS.filter((column) => column !== 'job' && column !== 'duration'),
  'error',
  'preview',
];
const DEFAULT_COLUMNS: readonly OptionalColumn[] = ['state', 'queue', 'group', 'attempt', 'when', 'preview', 'error'];

/** The visible columns, stored in this browser. */
export const jobColumnsSetting = new StoredSetting<readonly OptionalColumn[]>(
  'jobColumns',
  DEFAULT_COLUMNS,
  (value): value is readonly OptionalColumn[] =>
    Array.isArray(value) && value.every((name) => OPTIONAL_COLUMNS.some((known) => known === name)),
);

/**
 * @param applicable False for a column that says nothing about the listed jobs, which hides it even if it is chosen.
 */
export function useJobColumns(applicable: Readonly<Partial<Record<JobColumn, boolean>>>) {
  const chosen = useSetting(jobColumnsSetting);
  const isChosen = (column: JobColumn) => column === 'job' || column === 'duration' || chosen.includes(column);
  return {
    columns: COLUMNS.filter((column) => isChosen(column) && applicable[column] !== false),
    showStatus: chosen.includes('error'),
    showPayload: chosen.includes('preview'),
  };
}

export function toggleJobColumn(column: OptionalColumn): void {
  const chosen = jobColumnsSetting.get();
  jobColumnsSetting.set(chosen.includes(column) ? chosen.filter((one) => one !== column) : [...chosen, column]);
}

export function resetJobColumns(): void {
  jobColumnsSetting.set(DEFAULT_COLUMNS);
}
