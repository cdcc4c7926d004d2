const LABELS: ReadonlyMap<string, string> = new Map([
  ['leased', 'running'],
  // True of both kinds of suspended job: one with dependencies, and a debounced job's follower.
  ['suspended', 'waiting for other jobs'],
]);

/** The dashboard's words for a job state, where they differ from the API's. */
export function stateLabel(state: string): string {
  return LABELS.get(state) ?? state;
}
