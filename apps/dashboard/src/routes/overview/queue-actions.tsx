import type { QueueSummary } from '@holdfast/contract';
import { useFeature } from '../../api/meta.js';
import { Icon } from '../../components/icon.js';
import { visibleText } from '../../format/untrusted-text.js';
import { ActButton } from '../actions/action-button.js';
import { useAskToAct } from '../actions/action-dialog-provider.js';
import { actText } from '../actions/action-text.js';
import { useResumeNow } from '../actions/use-resume.js';
import { jobsText } from '../jobs/jobs-text.js';
import { overviewText } from './overview-text.js';

interface QueueButtonProps {
  readonly queue: QueueSummary;
  /** Shown beside the icon. Without it the button is a small icon that fits a table row. */
  readonly label?: string;
}

const ICON_ONLY = { look: 'quiet', size: 'small', square: true } as const;

export function DrainButton({ queue, label }: QueueButtonProps) {
  const ask = useAskToAct();
  const canPlan = useFeature('bulk');
  const whenEmpty = queue.counts.ready + queue.counts.scheduled === 0 ? overviewText.nothingToDrain : undefined;
  const description = overviewText.drain(visibleText(queue.name));
  return (
    <ActButton
      {...(label === undefined && ICON_ONLY)}
      needs="operator"
      aria-label={description}
      title={description}
      unavailable={canPlan ? whenEmpty : jobsText.notPlanned}
      onAct={() =>
        ask({ kind: 'bulk', target: { act: { kind: 'drain' }, selection: { filter: { queue: queue.name } } } })
      }
    >
      <Icon name="drain" size={14} />
      {label}
    </ActButton>
  );
}

/** Pauses the queue, or resumes it if it is paused. */
export function PauseButton({ queue, label }: QueueButtonProps) {
  const ask = useAskToAct();
  const resume = useResumeNow();
  const isPaused = queue.paused !== undefined;
  const description = (isPaused ? actText.resumeQueue : actText.pauseQueue)(visibleText(queue.name));
  return (
    <ActButton
      {...(label === undefined && ICON_ONLY)}
      needs="operator"
      aria-label={description}
      title={description}
      onAct={() => (isPaused ? resume(queue.name) : ask({ kind: 'pause', queue: queue.name }))}
    >
      <Icon name={isPaused ? 'play' : 'pause'} size={14} />
      {label}
    </ActButton>
  );
}
