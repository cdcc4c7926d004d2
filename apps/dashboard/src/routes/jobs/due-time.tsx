import { Age, Until } from '../../components/text/relative-time.js';
import { useServerNow } from '../../live/server-now.js';
import { jobsText } from './jobs-text.js';

/** A list can be this old, so the job has probably started since. */
const JUST_DUE_MS = 10_000;

const text = jobsText.when;

/** When a scheduled job is due. On a database, it stays scheduled after that time while no process is running. */
export function DueTime({ atMs }: { readonly atMs: number }) {
  const nowMs = useServerNow();
  if (nowMs - atMs > JUST_DUE_MS) {
    return (
      <>
        <Age atMs={atMs} /> {text.ago}
      </>
    );
  }
  return (
    <>
      {atMs > nowMs && `${text.dueIn} `}
      <Until atMs={atMs} due={text.now} />
    </>
  );
}
