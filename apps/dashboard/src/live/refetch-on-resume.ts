import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { usePaused } from './pause.js';

/** Refetches live queries as soon as refresh is resumed, instead of showing old data until the next poll. */
export function RefetchOnResume(): null {
  const client = useQueryClient();
  const paused = usePaused();
  const wasPaused = useRef(paused);
  useEffect(() => {
    if (wasPaused.current && !paused) void client.invalidateQueries({ predicate: ({ meta }) => meta?.live === true });
    wasPaused.current = paused;
  }, [paused, client]);
  return null;
}
