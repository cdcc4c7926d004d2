/**
 * The `cloned_from` of a debounced job. A clone has no dedupe key, so the column is otherwise null for such a job, and
 * every release resets it when it replaces the job. This is a stored format.
 */
export const DEBOUNCED = 0;

export function clonedFromOf({ cloned_from }: { readonly cloned_from: number | null }): number | null {
  return cloned_from === DEBOUNCED ? null : cloned_from;
}
