import {
  type FormEvent,
  type InputHTMLAttributes,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useId,
  useRef,
} from 'react';
import { Button } from '../../components/controls/button.js';
import { FailureBanner, LostBanner } from './action-failure.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { useAttempts } from './use-attempts.js';

const REASON_MAX = 500;

interface ActionFormProps {
  readonly error: Error | null;
  readonly busy: boolean;
  readonly confirm: string;
  /** Label of the button that closes the dialog without acting. */
  readonly dismiss?: string | undefined;
  /** If set, disables the confirm button and explains why. */
  readonly disabledReason?: string | undefined;
  readonly danger?: boolean;
  /** Whether the server deduplicates the request, so that resubmitting is safe. */
  readonly idempotent?: boolean;
  /** `requestId` is the same for every attempt at the action. */
  readonly onSubmit: (requestId: string) => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The form in every action dialog: an error banner, the fields and two buttons. Ctrl+Enter or ⌘+Enter submits it. */
export function ActionForm(props: ActionFormProps) {
  const { error, confirm, dismiss = actionText.back, disabledReason, danger = false, idempotent = false } = props;
  const { onSubmit, onClose, children } = props;
  const noteId = useId();
  const attempts = useAttempts({ error, idempotent, onSubmit, onClose });
  const busy = props.busy || attempts.phase === 'checking';
  const isReady = !busy && disabledReason === undefined;
  const banner = useRef<HTMLDivElement>(null);
  const submit = () => isReady && void attempts.submit(() => reveal(banner.current));
  useEffect(() => {
    if (error !== null) reveal(banner.current);
  }, [error]);
  return (
    <form
      onSubmit={(event: FormEvent) => {
        event.preventDefault();
        submit();
      }}
      onKeyDown={(event) => onFormKey(event, submit)}
      onChange={attempts.onEdit}
    >
      <div ref={banner}>
        {attempts.isLost ? (
          <LostBanner
            {...{ error, idempotent, outcome: attempts.outcome }}
            onLeave={attempts.isEdited ? undefined : onClose}
            onSendAnyway={attempts.phase === 'heldBack' && isReady ? attempts.sendAnyway : undefined}
          />
        ) : (
          error !== null && <FailureBanner error={error} />
        )}
      </div>
      {children}
      <footer className={styles.actions}>
        {disabledReason !== undefined && (
          <span id={noteId} className={styles.unavailable}>
            {disabledReason}
          </span>
        )}
        <Button onClick={onClose}>{dismiss}</Button>
        <Button
          type="submit"
          onClick={(event) => event.detail > 1 && event.preventDefault()}
          variant={danger ? 'danger' : 'primary'}
          aria-disabled={!isReady}
          aria-describedby={disabledReason === undefined ? undefined : noteId}
        >
          {busy ? actionText.busy : confirm}
        </Button>
      </footer>
    </form>
  );
}

interface ReasonFieldProps {
  readonly reason: string;
  readonly required?: boolean;
  /** Default: true. Pass `false` if another field should get focus first. */
  readonly autoFocus?: boolean;
  readonly onReason: (reason: string) => void;
}

export function ReasonField({ reason, required = false, autoFocus = true, onReason }: ReasonFieldProps) {
  return (
    <label className={styles.field}>
      <span>{required ? actionText.reasonRequired : actionText.reason}</span>
      <input
        // biome-ignore lint/a11y/noAutofocus: used only in dialogs, which need an initial focus.
        autoFocus={autoFocus}
        required={required}
        maxLength={REASON_MAX}
        value={reason}
        autoComplete="off"
        placeholder={actionText.reasonPlaceholder}
        onChange={(event) => onReason(event.target.value)}
      />
    </label>
  );
}

export function InputField({ label, ...input }: { readonly label: string } & InputHTMLAttributes<HTMLInputElement>) {
  return (
    <label className={styles.field}>
      <span>{label}</span>
      <input autoComplete="off" spellCheck={false} {...input} />
    </label>
  );
}

/** The confirm button of a long form is a screen away from its banner. */
function reveal(banner: HTMLElement | null): void {
  banner?.scrollIntoView({ block: 'nearest' });
}

/** Like a double click, a key that is held down must not confirm a conflict before the operator has read it. */
function onFormKey(event: KeyboardEvent, submit: () => void): void {
  if (event.key !== 'Enter') return;
  const isChord = event.ctrlKey || event.metaKey;
  if (!event.repeat) {
    if (isChord) submit();
  } else if (isChord || !(event.target instanceof HTMLTextAreaElement)) event.preventDefault();
}
