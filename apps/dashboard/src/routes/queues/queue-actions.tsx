import type { QueueSummary } from '@holdfast/contract';
import type { ReactNode } from 'react';
import { Icon } from '../../components/icon.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { visibleName } from '../../format/untrusted-text.js';
import { ActionButton } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { actionLabels, actionText } from '../actions/action-text.js';
import { useResume } from '../actions/use-resume.js';
import { queuesText } from './queues-text.js';

interface QueueButtonProps {
  readonly queue: Pick<QueueSummary, 'name' | 'counts' | 'paused'>;
  /** Without a label, the button is a small icon that fits a table row. */
  readonly label?: string;
}

const ICON_ONLY = { variant: 'quiet', size: 'small', square: true } as const;

interface QueueMenuProps extends QueueButtonProps {
  /** Items that come before the destructive one. */
  readonly children?: (close: () => void) => ReactNode;
}

export function QueueMenu({ queue, label, children }: QueueMenuProps) {
  const openDialog = useActionDialog();
  const whenEmpty = queue.counts.ready + queue.counts.scheduled === 0 ? queuesText.noWaitingJobs : undefined;
  const target = { action: { kind: 'drain' }, selection: { filter: { queue: queue.name } } } as const;
  return (
    <PopoverButton
      title={queuesText.moreActions(visibleName(queue.name))}
      {...(label !== undefined && { label, variant: 'plain', size: 'regular' })}
    >
      {(close) => (
        <>
          {children?.(close)}
          <ActionButton
            variant="item"
            requiredRole="operator"
            disabledReason={whenEmpty}
            onAction={() => {
              close();
              openDialog({ kind: 'bulk', target });
            }}
          >
            <Icon name="drain" size={14} />
            {actionLabels.drain.verb}
          </ActionButton>
        </>
      )}
    </PopoverButton>
  );
}

/** Pauses the queue, or resumes it if it is paused. */
export function PauseButton({ queue, label }: QueueButtonProps) {
  const openDialog = useActionDialog();
  const resume = useResume();
  const isPaused = queue.paused !== undefined;
  const description = (isPaused ? actionText.resumeQueue : actionText.pauseQueue)(visibleName(queue.name));
  return (
    <ActionButton
      {...(label === undefined && ICON_ONLY)}
      requiredRole="operator"
      aria-label={description}
      title={description}
      onAction={() =>
        queue.paused
          ? resume({ queue: queue.name, expected: queue.paused })
          : openDialog({ kind: 'pause', queue: queue.name })
      }
    >
      <Icon name={isPaused ? 'play' : 'pause'} size={14} />
      {label}
    </ActionButton>
  );
}
