import type { BulkAction, BulkPlanResponse, BulkTarget, JobFilter } from '@holdfast/contract';
import { Banner } from '../../components/feedback/banner.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatCount } from '../../format/number.js';
import { escapeOuterSpace } from '../../format/untrusted-text.js';
import { useDeniedReason } from '../actions/action-button.js';
import { FinalFailuresBanner } from '../actions/final-failures-banner.js';
import { staleText, staleTotal } from '../actions/stale-text.js';
import { stepsText } from '../job-detail/steps/steps-text.js';
import { bulkText, filterConditions } from './bulk-text.js';
import styles from './plan-view.module.css';
import { StaleJobsBanner } from './stale-jobs-banner.js';

const QUEUES_SHOWN = 4;

interface ScopeProps extends Pick<BulkTarget, 'selection'> {
  /** Hides the error fingerprint, because the dialog already describes the error. */
  readonly hideFingerprint: boolean;
}

/** Shows the selection or filter that the plan is based on. */
export function Scope({ selection, hideFingerprint }: ScopeProps) {
  const words = 'filter' in selection ? filterConditions(shownFilter(selection.filter, hideFingerprint)) : undefined;
  return (
    <ul className={styles.scope} aria-label={bulkText.filter}>
      {words === undefined ? (
        <li className={styles.chip}>{'ids' in selection && bulkText.byIds(selection.ids.length)}</li>
      ) : words.length === 0 ? (
        <li className={styles.chip}>{bulkText.allJobs}</li>
      ) : (
        words.map(([name, value]) => (
          <li key={name} className={styles.chip}>
            <span>{name}</span> {value}
          </li>
        ))
      )}
      {'filter' in selection && selection.except && (
        <li className={styles.chip}>{bulkText.except(selection.except.length)}</li>
      )}
    </ul>
  );
}

function shownFilter({ errorFingerprint, ...filter }: JobFilter, hideFingerprint: boolean): JobFilter {
  return hideFingerprint || errorFingerprint === undefined ? filter : { ...filter, errorFingerprint };
}

interface PlanViewProps {
  readonly plan: BulkPlanResponse['plan'];
  readonly action: BulkAction;
  readonly onAction: (action: BulkAction) => void;
}

/** Shows how many jobs are eligible or skipped, and the queues and a few IDs of the eligible ones. */
export function PlanView({ plan, action, onAction }: PlanViewProps) {
  // The server plans a drain for the whole queue, but the operator has selected only its waiting jobs.
  const ineligible = action.kind === 'drain' ? undefined : bulkText.ineligible(plan);
  return (
    <div className={styles.plan}>
      <p className={styles.count}>
        <strong>{bulkText.eligible(plan, action)}</strong>
        {ineligible !== undefined && <span>{ineligible}</span>}
      </p>
      <StaleJobs plan={plan} action={action} onAction={onAction} />
      {plan.finalFailures && <FinalFailuresBanner {...plan.finalFailures} />}
      <FailedSteps plan={plan} action={action} onAction={onAction} />
      {plan.neverFailed && (
        <Banner tone="caution" title={bulkText.neverFailed(plan.neverFailed.jobs)}>
          {bulkText.neverFailedNote(plan.neverFailed, plan.asOfMs)}
        </Banner>
      )}
      {plan.halfDone && (
        <Banner tone="caution" title={bulkText.halfDone(plan.halfDone)}>
          {bulkText.halfDoneNote}
        </Banner>
      )}
      {plan.unchecked !== undefined && <p className={styles.note}>{bulkText.unchecked(plan.unchecked)}</p>}
      {plan.matched.relation === 'atLeast' && <p className={styles.note}>{bulkText.atLeast}</p>}
      <dl className={styles.properties}>
        {plan.queues.length > 0 && (
          <div>
            <dt>{bulkText.queues}</dt>
            <dd>
              {plan.queues.slice(0, QUEUES_SHOWN).map(({ queue, count }, index) => (
                <span key={queue}>
                  {index > 0 && ', '}
                  <VisibleText text={escapeOuterSpace(queue)} /> {formatCount(count)}
                </span>
              ))}
              {plan.queues.length > QUEUES_SHOWN && ' …'}
            </dd>
          </div>
        )}
        {plan.samples.length > 0 && (
          <div>
            <dt>{bulkText.samples}</dt>
            <dd>
              {plan.samples.map((id) => (
                <code key={id} className={styles.sample}>
                  <VisibleText text={id} />
                </code>
              ))}
            </dd>
          </div>
        )}
      </dl>
      <p className={styles.note}>{bulkText.asOf(plan.asOfMs)}</p>
    </div>
  );
}

function FailedSteps({ plan: { resettable }, action, onAction }: PlanViewProps) {
  const deniedReason = useDeniedReason('admin');
  if (resettable === undefined || action.kind !== 'redrive') return null;
  return (
    <Banner tone="caution" title={bulkText.resettable(resettable.total)}>
      {resettable.completedLater.length > 0 && (
        <VisibleText text={stepsText.retryOnly.laterNote(resettable.completedLater)} />
      )}
      <label className={styles.choice}>
        <input
          type="checkbox"
          checked={action.resetFailedStep ?? false}
          disabled={deniedReason !== undefined}
          onChange={(event) => onAction({ ...action, resetFailedStep: event.target.checked })}
        />
        {bulkText.resetFailedStep}
      </label>
      {deniedReason}
    </Banner>
  );
}

function StaleJobs({ plan: { stale }, action, onAction }: PlanViewProps) {
  if (stale === undefined || action.kind !== 'redrive') return null;
  const isIncluded = action.includeStale ?? false;
  return (
    <StaleJobsBanner
      title={staleText.title(staleTotal(stale), isIncluded)}
      counts={stale}
      isIncluded={isIncluded}
      onInclude={(includeStale) => onAction({ ...action, includeStale })}
    />
  );
}
