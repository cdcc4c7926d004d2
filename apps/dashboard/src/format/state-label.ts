const LABELS: ReadonlyMap<string, string> = new Map([
  ['leased', 'running'],
  // True of both kinds of suspended job: one with dependencies, and a debounced job's follower.
  ['suspended', 'blocked by other jobs'],
]);

/** The dashboard's words for a job state, where they differ from the API's. In a filter, "waiting" means ready. */
export function stateLabel(state: string): string {
  return LABELS.get(state) ?? state;
}
