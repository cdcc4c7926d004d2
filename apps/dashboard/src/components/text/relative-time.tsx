import { formatAge, formatDateTime, isoTime } from '../../format/time.js';
import { useServerNow } from '../../live/server-now.js';

/** The time since `atMs` by the server's clock, updated every second. The tooltip shows the exact time. */
export function Age({ atMs }: { readonly atMs: number }) {
  const nowMs = useServerNow();
  return (
    <time dateTime={isoTime(atMs)} title={formatDateTime(atMs)}>
      {formatAge(nowMs - atMs)}
    </time>
  );
}

/** The time until `atMs`, or the `due` text once it has passed. */
export function Until({ atMs, due }: { readonly atMs: number; readonly due: string }) {
  const nowMs = useServerNow();
  return (
    <time dateTime={isoTime(atMs)} title={formatDateTime(atMs)}>
      {atMs <= nowMs ? due : formatAge(atMs - nowMs)}
    </time>
  );
}
