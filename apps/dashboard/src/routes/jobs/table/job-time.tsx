import type { JobRow } from '@holdfast/contract';
import { Age, Until } from '../../../components/text/relative-time.js';
import { useServerNow } from '../../../live/server-now.js';
import { jobsText } from '../jobs-text.js';

const { when } = jobsText;

/** The most relevant time for the job's state: when it is due, how long it has waited or run, or when it finished. */
export function JobTime({ row }: { readonly row: JobRow }) {
  const nowMs = useServerNow();
  switch (row.state) {
    case 'scheduled':
      if (row.suspended)
        return (
          <>
            {when.blocked} <Age atMs={row.updatedAtMs} />
          </>
        );
      return (
        <>
          {row.runAtMs > nowMs && `${when.dueIn} `}
          <Until atMs={row.runAtMs} due={when.dueNow} />
        </>
      );
    case 'ready':
      return (
        <>
          {when.waiting} <Age atMs={row.runAtMs} />
        </>
      );
    case 'leased':
      return (
        <>
          {when.running} <Age atMs={row.lease?.leasedAtMs ?? row.updatedAtMs} />
        </>
      );
    default:
      return (
        <>
          <Age atMs={row.updatedAtMs} /> {when.ago}
        </>
      );
  }
}
