import { type FormEvent, type InputHTMLAttributes, type KeyboardEvent, type ReactNode, useId } from 'react';
import { ApiProblem } from '../../api/problem.js';
import { Button } from '../../components/controls/button.js';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { describeFailure } from './action-failure.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';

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
  readonly onSubmit: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The form in every action dialog: an error banner, the fields and two buttons. Ctrl+Enter or ⌘+Enter submits it. */
export function ActionForm(props: ActionFormProps) {
  const {
    error,
    busy,
    confirm,
    disabledReason,
    danger = false,
    idempotent = false,
    onSubmit,
    onClose,
    children,
  } = props;
  const { dismiss = actionText.back } = props;
  const noteId = useId();
  const submit = () => !busy && disabledReason === undefined && onSubmit();
  return (
    <form
      onSubmit={(event: FormEvent) => {
        event.preventDefault();
        submit();
      }}
      onKeyDown={(event) => isSubmitChord(event) && submit()}
    >
      {error !== null && <FailureBanner error={error} idempotent={idempotent} />}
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
          variant={danger ? 'danger' : 'primary'}
          aria-disabled={busy || disabledReason !== undefined}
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

function FailureBanner({ error, idempotent }: { readonly error: Error; readonly idempotent: boolean }) {
  const { title, advice } = describeFailure(error, idempotent);
  return (
    <Banner tone="danger" title={title}>
      <VisibleText text={error.message} lines /> {advice}
      {error instanceof ApiProblem && (
        <p className={styles.code}>
          <code>{error.code}</code> <code>{error.requestId}</code>
        </p>
      )}
    </Banner>
  );
}

function isSubmitChord(event: KeyboardEvent): boolean {
  return event.key === 'Enter' && (event.ctrlKey || event.metaKey);
}
