import { StoredSetting, useSetting } from '../../../settings/stored-setting.js';

/** In display order. */
const ALL = [
  'state',
  'job',
  'queue',
  'group',
  'attempt',
  'priority',
  'enqueued',
  'when',
  'size',
  'worker',
  'preview',
  'error',
] as const;

export type JobColumn = (typeof ALL)[number];
/** The `job` column cannot be hidden. `preview` is chosen like a column, but is the second line of a row. */
export type OptionalColumn = Exclude<JobColumn, 'job'>;

export const OPTIONAL_COLUMNS: readonly OptionalColumn[] = ALL.filter((column) => column !== 'job');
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
export function useJobColumns(applicable: Readonly<Partial<Record<OptionalColumn, boolean>>>): readonly JobColumn[] {
  const chosen = useSetting(jobColumnsSetting);
  return ALL.filter((column) => column === 'job' || (chosen.includes(column) && applicable[column] !== false));
}

export function toggleJobColumn(column: OptionalColumn): void {
  const chosen = jobColumnsSetting.get();
  jobColumnsSetting.set(chosen.includes(column) ? chosen.filter((one) => one !== column) : [...chosen, column]);
}

export function resetJobColumns(): void {
  jobColumnsSetting.set(DEFAULT_COLUMNS);
}
