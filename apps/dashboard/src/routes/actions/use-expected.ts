import { useState } from 'react';
import { isConflict } from '../../api/problem.js';

/**
 * The `expected` field of an action: what the operator has seen of its target. It starts as what the page showed, and
 * changes only when the form has shown a conflict, so that confirming again applies the action.
 */
export function useExpected<Seen>(
  shown: Seen | null | undefined,
  error: Error | null,
  onConflict?: (before: Seen | null, current: Seen | null) => void,
): Seen | null {
  const [{ seen, conflict }, setState] = useState<{ seen: Seen | null; conflict?: Error }>({ seen: shown ?? null });
  if (isConflict(error) && error !== conflict) {
    const current = error.current as Seen | null;
    setState({ seen: current, conflict: error });
    onConflict?.(seen, current);
  }
  return seen;
}
