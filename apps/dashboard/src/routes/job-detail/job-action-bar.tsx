import type { JobResponse } from '@holdfast/contract';
import { useLocation } from 'wouter';
import { useActs, useFeature } from '../../api/meta.js';
import { useShortcuts } from '../../keyboard/shortcuts.js';
import { ActButton } from '../actions/action-button.js';
import { useAskToAct } from '../actions/action-dialog-provider.js';
import { actText } from '../actions/action-text.js';
import { isOwnQueue, roleFor, useActsFor } from '../actions/job-actions.js';
import { RedriveButton, useRedriveIfAllowed } from '../redrive/redrive-button.js';
import { redriveText } from '../redrive/redrive-text.js';
import styles from './job-panel.module.css';
import { jobText } from './job-text.js';
import { useOpenJob } from './open-job.js';

/** Buttons for the actions that the job's state allows. A server without action routes only supports Retry. */
export function JobActBar({ job }: { readonly job: JobResponse['job'] }) {
  const ask = useAskToAct();
  const acting = useActs();
  const cloning = useFeature('clone');
  const acts = useActsFor(job.state);
  const { open } = useOpenJob();
  useRedriveKey(job);
  if (isOwnQueue(job.queue)) return <p className={styles.own}>{jobText.own}</p>;
  if (!acting) return job.state === 'dead' ? <OnlyRedrive id={job.id} /> : null;
  return (
    <div className={styles.acts}>
      {acts.map((act) => (
        <ActButton
          key={act}
          needs={roleFor(act)}
          size="small"
          look={act === 'redrive' || act === 'runNow' ? 'primary' : 'plain'}
          onAct={() => ask({ kind: 'job', act, job })}
        >
          {actText.oneVerb(act)}
        </ActButton>
      ))}
      {cloning && (
        <ActButton needs={roleFor('clone')} size="small" onAct={() => ask({ kind: 'clone', job, onDone: open })}>
          {actText.editShort}
        </ActButton>
      )}
    </div>
  );
}

function OnlyRedrive({ id }: { readonly id: string }) {
  return (
    <div className={styles.acts}>
      <RedriveButton request={{ kind: 'ids', ids: [id] }} size="small" look="primary" label={redriveText.one} />
    </div>
  );
}

/** Binds `r` to the open job on the Leases page. On other pages, the bulk action bar handles that key. */
function useRedriveKey({ id, queue, state }: JobResponse['job']): void {
  const [path] = useLocation();
  const { redrive } = useRedriveIfAllowed();
  const redrivable = state === 'dead' && !isOwnQueue(queue);
  useShortcuts(path === '/leases' && redrivable ? { r: () => redrive({ kind: 'ids', ids: [id] }) } : {});
}
