import { useQuery } from '@tanstack/react-query';
import { Link, useRouter } from 'wouter';
import { type LostOutcome, lostOutcomeQuery } from '../../api/lost-actions.js';
import { ApiProblem, isConflict, lostAction, type SentAction } from '../../api/problem.js';
import { Button } from '../../components/controls/button.js';
import { Banner } from '../../components/feedback/banner.js';
import { showToast } from '../../components/feedback/toasts.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { visibleText } from '../../format/untrusted-text.js';
import styles from './action-form.module.css';
import { actionText } from './action-text.js';
import { describeOutcome, lostText } from './lost-response-text.js';

/** Reports the failure of an action that has no open dialog. `subject` names the action. */
export function showFailureToast(error: unknown, subject?: string): void {
  const lost = lostAction(error);
  const detail = visibleText(error instanceof Error ? error.message : String(error));
  if (lost === undefined) showToast({ tone: 'failed', text: titleOf(error), detail });
  else showLostToast([lost], subject, detail);
}

/** Shows a lasting notice, which follows the audit trail until it can say what became of the action. */
export function showLostToast(attempts: readonly SentAction[], subject: string = lostText.subject, cause = ''): void {
  showToast({
    tone: 'notice',
    isLasting: true,
    text: subject,
    detail: <LiveOutcome attempts={attempts} cause={cause} />,
  });
}

function LiveOutcome({ attempts, cause }: { readonly attempts: readonly SentAction[]; readonly cause: string }) {
  const outcome = useQuery(lostOutcomeQuery(attempts)).data;
  const { title, detail, link } = describeOutcome(outcome);
  return (
    <>
      <strong>{title}.</strong> {outcome?.kind !== 'applied' && cause} {detail}{' '}
      <Link className={styles.link} href={link.href}>
        {link.label}
      </Link>
    </>
  );
}

/** For a request that has certainly changed nothing. */
export function FailureBanner({ error }: { readonly error: Error }) {
  return (
    <Banner tone={isConflict(error) ? 'caution' : 'danger'} title={titleOf(error)}>
      <VisibleText text={error.message} lines /> {isConflict(error) && actionText.confirmAgain}
      <ErrorCode error={error} />
    </Banner>
  );
}

interface LostBannerProps {
  readonly error: Error | null;
  readonly outcome: LostOutcome | undefined;
  readonly idempotent: boolean;
  /** Closes the dialog. Without it, the link opens in a new tab, so that the form is kept. */
  readonly onLeave: (() => void) | undefined;
  /** Set if the form was held back, because it would apply the action a second time. */
  readonly onSendAnyway: (() => void) | undefined;
}

/** For a request that may have been applied. */
export function LostBanner({ error, outcome, idempotent, onLeave, onSendAnyway }: LostBannerProps) {
  const { base } = useRouter();
  const { title, detail, link } = describeOutcome(outcome);
  const isApplied = outcome?.kind === 'applied';
  return (
    <Banner tone={isApplied ? 'caution' : 'danger'} title={title}>
      {!isApplied && error !== null && <VisibleText text={`${error.message} `} lines />}
      {detail} {!isApplied && idempotent && !onSendAnyway && `${lostText.safeToRepeat} `}
      {onLeave ? (
        <Link className={styles.link} href={link.href} onClick={onLeave}>
          {link.label}
        </Link>
      ) : (
        <a className={styles.link} href={`${base}${link.href}`} target="_blank" rel="noreferrer">
          {link.label}
        </a>
      )}
      {!isApplied && <ErrorCode error={error} />}
      {onSendAnyway && (
        <p className={styles.heldBack}>
          {lostText.notSent}
          <Button size="small" onClick={onSendAnyway}>
            {lostText.sendAnyway}
          </Button>
        </p>
      )}
    </Banner>
  );
}

function ErrorCode({ error }: { readonly error: Error | null }) {
  if (!(error instanceof ApiProblem)) return null;
  return (
    <p className={styles.code}>
      <code>{error.code}</code> <code>{error.requestId}</code>
    </p>
  );
}

function titleOf(error: unknown): string {
  if (isConflict(error)) return actionText.conflict;
  return error instanceof ApiProblem && error.action === undefined ? actionText.previewFailed : actionText.notApplied;
}
