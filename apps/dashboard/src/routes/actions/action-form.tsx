import { type FormEvent, type KeyboardEvent, type ReactNode, useId } from 'react';
import { ApiProblem } from '../../api/problem.js';
import { Button } from '../../components/controls/button.js';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { failedAct } from './action-failure.js';
import styles from './action-form.module.css';
import { actText } from './action-text.js';

export const REASON_MAX = 500;

interface ActFormProps {
  readonly error: Error | null;
  readonly busy: boolean;
  readonly confirm: string;
  /** Label of the button that closes the dialog without acting. */
  readonly dismiss?: string | undefined;
  /** If set, disables the confirm button and explains why. */
  readonly unavailable?: string | undefined;
  readonly danger?: boolean;
  /** Whether the server deduplicates the request, so that resubmitting is safe. */
  readonly repeatable?: boolean;
  readonly onSubmit: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** The form in every action dialog: an error banner, the fields and two buttons. Ctrl+Enter or ⌘+Enter submits it. */
export function ActForm(props: ActFormProps) {
  const { error, busy, confirm, unavailable, danger = false, repeatable = false, onSubmit, onClose, children } = props;
  const { dismiss = actText.back } = props;
  const noteId = useId();
  const submit = () => !busy && unavailable === undefined && onSubmit();
  return (
    <form
      onSubmit={(event: FormEvent) => {
        event.preventDefault();
        submit();
      }}
      onKeyDown={(event) => isSubmitChord(event) && submit()}
    >
      {error !== null && <NotApplied error={error} repeatable={repeatable} />}
      {children}
      <footer className={styles.acts}>
        {unavailable !== undefined && (
          <span id={noteId} className={styles.unavailable}>
            {unavailable}
          </span>
        )}
        <Button onClick={onClose}>{dismiss}</Button>
        <Button
          type="submit"
          look={danger ? 'danger' : 'primary'}
          aria-disabled={busy || unavailable !== undefined}
          aria-describedby={unavailable === undefined ? undefined : noteId}
        >
          {busy ? actText.busy : confirm}
        </Button>
      </footer>
    </form>
  );
}

interface ReasonFieldProps {
  readonly reason: string;
  readonly needed?: boolean;
  /** Default: true. Pass `false` if another field should get focus first. */
  readonly isFirst?: boolean;
  readonly onReason: (reason: string) => void;
}

export function ReasonField({ reason, needed = false, isFirst = true, onReason }: ReasonFieldProps) {
  return (
    <label className={styles.field}>
      <span>{needed ? actText.reasonNeeded : actText.reason}</span>
      <input
        // biome-ignore lint/a11y/noAutofocus: used only in dialogs, which need an initial focus.
        autoFocus={isFirst}
        required={needed}
        maxLength={REASON_MAX}
        value={reason}
        autoComplete="off"
        placeholder={actText.reasonPlaceholder}
        onChange={(event) => onReason(event.target.value)}
      />
    </label>
  );
}

function NotApplied({ error, repeatable }: { readonly error: Error; readonly repeatable: boolean }) {
  const { title, next } = failedAct(error, repeatable);
  return (
    <Banner tone="danger" title={title}>
      <VisibleText text={error.message} lines /> {next}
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
