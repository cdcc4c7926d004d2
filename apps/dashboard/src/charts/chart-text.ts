export const chartText = {
  table: 'Table',
  tableOf: (title: string) => `${title}, as a table`,
  chart: 'Chart',
  time: 'Time',
  noValue: '–',
  noData: 'No data',
  markers: { failure: 'Crash or full disk', alert: 'Alert', action: 'Operator action', notice: 'Start or stop' },
  more: (count: number) => `and ${count} more`,
  keyHint: 'Shift + ← → selects, Enter zooms',
  keys: 'Use the arrow keys to read each point. To zoom, select a period with Shift and the arrow keys, then press Enter.',
} as const;
