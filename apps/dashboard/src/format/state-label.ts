const LABELS: ReadonlyMap<string, string> = new Map([
  ['leased', 'running'],
  ['suspended', 'waiting for dependencies'],
]);

/** The dashboard's words for a job state, where they differ from the API's. */
export function stateLabel(state: string): string {
  return LABELS.get(state) ?? state;
}
