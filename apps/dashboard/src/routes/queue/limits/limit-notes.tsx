import { classNames } from '../../../components/class-names.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { useServerNow } from '../../../live/server-now.js';
import { ActionButton } from '../../actions/action-button.js';
import { useActionDialog } from '../../actions/action-dialog-provider.js';
import { actionText } from '../../actions/action-text.js';
import type { LimitRequest } from './limit-dialog.js';
import { holdOf, type LimitSubject } from './limit-subject.js';
import styles from './limits.module.css';
import { limitsText as text } from './limits-text.js';

export interface SubjectProps {
  readonly subject: LimitSubject;
  readonly onRequest: (request: LimitRequest) => void;
}

/** The subject's override and its hold, each with a button that ends it. */
export function LimitNotes({ subject, onRequest }: SubjectProps) {
  const nowMs = useServerNow();
  const openDialog = useActionDialog();
  const { target, override } = subject;
  const hold = holdOf(subject, nowMs);
  return (
    <>
      {override !== undefined && (
        <p className={styles.note}>
          <VisibleText text={text.override(override, nowMs)} />
          <ActionButton
            requiredRole="operator"
            size="small"
            aria-label={text.resetOf(target)}
            onAction={() => onRequest({ kind: 'reset', subject })}
          >
            {text.reset}
          </ActionButton>
        </p>
      )}
      {hold !== undefined && (
        <p className={classNames(styles.note, styles.caution)}>
          <span>{text.hold(hold.untilMs, nowMs)}</span>
          <ActionButton
            requiredRole="operator"
            size="small"
            aria-label={actionText.clearHoldOf(hold.scope)}
            onAction={() => openDialog({ kind: 'clearHold', scope: hold.scope })}
          >
            {actionText.clearHold}
          </ActionButton>
        </p>
      )}
    </>
  );
}
