import type { BulkAction, BulkPlanResponse, BulkTarget, TransferBody } from '@holdfast/contract';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { planQuery, useStartOperation } from '../../api/bulk.js';
import { metaQuery } from '../../api/meta.js';
import { Dialog } from '../../components/overlays/dialog.js';
import { ErrorView } from '../../errors/error-view.js';
import { useDeniedReason } from '../actions/action-button.js';
import { ActionForm, ReasonField } from '../actions/action-form.js';
import form from '../actions/action-form.module.css';
import { actionLabels, actionText } from '../actions/action-text.js';
import { roleFor } from '../actions/job-actions.js';
import { useActionParameter } from '../actions/use-action-parameter.js';
import { useSubmitAction } from '../actions/use-submit-action.js';
import { bulkText } from './bulk-text.js';
import { type IncompleteAction, isComplete } from './incomplete-action.js';
import { PlanView, Scope } from './plan-view.js';
import { watchOperation } from './watched-operations.js';

const RATE_DEFAULT = 50;
const RATE_MAX = 10_000;
/** Deleting more jobs than this requires typing their number. */
const REMOVE_UNTYPED_MAX = 1_000;
/** Up to this many jobs are processed at the maximum rate, without asking for one. */
const UNTHROTTLED_JOBS_MAX = 200;

export interface BulkRequest {
  readonly kind: 'bulk';
  readonly target: Pick<BulkTarget, 'selection'> & { readonly action: BulkAction | IncompleteAction };
  /** Describes the selection in words, in place of a fingerprint. */
  readonly description?: string;
  readonly onDone?: () => void;
}

interface BulkDialogProps {
  readonly request: BulkRequest;
  readonly onClose: () => void;
}

let lastDialogId = 0;

interface ParameterFormProps extends Pick<BulkAction, 'kind'> {
  readonly onChoose: (action: BulkAction, options?: Pick<TransferBody, 'allowNewQueue'>) => void;
  readonly onClose: () => void;
}

/** Confirms a bulk action: counts the jobs, shows which will be skipped, and starts the operation on the server. */
export function BulkDialog({ request, onClose }: BulkDialogProps) {
  const { action: requested, selection } = request.target;
  const [action, setAction] = useState(isComplete(requested) ? requested : undefined);
  const [options, setOptions] = useState({});
  const choose: ParameterFormProps['onChoose'] = (chosen, itsOptions = {}) => {
    setAction(chosen);
    setOptions(itsOptions);
  };
  return (
    <Dialog open title={bulkText.title(requested)} closeLabel={actionText.close} onClose={onClose}>
      <p className={form.description}>{actionLabels[requested.kind].description}</p>
      {request.description !== undefined && <p className={form.about}>{request.description}</p>}
      <Scope selection={selection} hideFingerprint={request.description !== undefined} />
      {action !== undefined ? (
        <PlanLoader
          request={request}
          target={{ act: action, selection, ...options }}
          onAction={setAction}
          onClose={onClose}
        />
      ) : (
        <ParameterForm kind={requested.kind} onChoose={choose} onClose={onClose} />
      )}
    </Dialog>
  );
}

interface PlanLoaderProps extends BulkDialogProps {
  readonly onAction: (action: BulkAction) => void;
  readonly target: BulkTarget;
}

function PlanLoader(props: PlanLoaderProps) {
  const [dialogId] = useState(() => ++lastDialogId);
  const plan = useQuery({ ...planQuery(props.target, dialogId), placeholderData: keepPreviousData });
  // The form stays if a later count fails, so that it keeps what was typed.
  const [response, setResponse] = useState(plan.data);
  if (plan.data !== undefined && plan.data !== response) setResponse(plan.data);
  const recount = () => void plan.refetch();
  const failure = plan.error !== null && <ErrorView error={plan.error} onRetry={recount} />;
  if (response !== undefined) {
    return (
      <>
        {failure}
        <PlannedForm {...props} response={response} isOutdated={plan.isFetching || plan.isError} onExpired={recount} />
      </>
    );
  }
  if (failure) return failure;
  return (
    <p role="status" className={form.description}>
      {bulkText.counting}
    </p>
  );
}

interface PlannedFormProps extends PlanLoaderProps {
  readonly response: BulkPlanResponse;
  /** The action has changed or the plan has expired, and there is no new plan yet. */
  readonly isOutdated: boolean;
  readonly onExpired: () => void;
}

function PlannedForm({ request, target, response, isOutdated, onAction, onExpired, onClose }: PlannedFormProps) {
  const { act: action } = target;
  const { plan, planId } = response;
  const [reason, setReason] = useState('');
  const [chosenRate, setRate] = useState(String(RATE_DEFAULT));
  const rate = plan.eligible <= UNTHROTTLED_JOBS_MAX ? String(RATE_MAX) : chosenRate;
  const [typed, setTyped] = useState('');
  const start = useStartOperation(onExpired);
  const undoWindowMs = useQuery(metaQuery).data?.undoWindowMs;
  const removes = action.kind === 'remove';
  const mustType = removes && plan.eligible > REMOVE_UNTYPED_MAX;
  const deniedReason = useDeniedReason(roleFor(action.kind));
  const disabledReason =
    (isOutdated ? bulkText.counting : deniedReason) ??
    validationError({ eligible: plan.eligible, rate, noReason: removes && reason.trim() === '', mustType, typed });
  const send = useSubmitAction({
    send: start.mutateAsync,
    onSuccess: ({ operation }) => watchOperation(operation.id),
    onSuccessIfMounted: () => {
      request.onDone?.();
      onClose();
    },
  });
  const submit = (requestId: string) =>
    send({
      planId,
      requestId,
      ratePerSecond: Number(rate),
      ...(reason.trim() === '' ? {} : { reason: reason.trim() }),
    });
  return (
    <ActionForm
      error={start.error}
      busy={start.isPending}
      confirm={bulkText.confirm(action, plan)}
      danger={removes || action.kind === 'cancel' || action.kind === 'drain'}
      idempotent
      disabledReason={disabledReason}
      onSubmit={submit}
      onClose={onClose}
    >
      <PlanView plan={plan} action={action} onAction={onAction} />
      {plan.eligible > UNTHROTTLED_JOBS_MAX && <RateField rate={rate} eligible={plan.eligible} onRate={setRate} />}
      <ReasonField reason={reason} required={removes} onReason={setReason} />
      {mustType && <CountField typed={typed} eligible={plan.eligible} onTyped={setTyped} />}
      {removes && undoWindowMs !== undefined && <p className={form.hint}>{bulkText.undoNote(undoWindowMs)}</p>}
    </ActionForm>
  );
}

interface FormValues {
  readonly eligible: number;
  readonly rate: string;
  readonly noReason: boolean;
  readonly mustType: boolean;
  readonly typed: string;
}

/** Explains why the form cannot be submitted yet, or returns `undefined` if it can. */
function validationError({ eligible, rate, noReason, mustType, typed }: FormValues): string | undefined {
  if (eligible === 0) return bulkText.nothing;
  if (!isRate(rate)) return bulkText.rateRange;
  if (noReason) return bulkText.reasonRequired;
  return mustType && typed !== String(eligible) ? bulkText.numberRequired : undefined;
}

interface CountFieldProps {
  readonly typed: string;
  readonly eligible: number;
  readonly onTyped: (typed: string) => void;
}

function CountField({ typed, eligible, onTyped }: CountFieldProps) {
  return (
    <label className={form.field}>
      <span>{bulkText.typeNumber(eligible)}</span>
      <input inputMode="numeric" autoComplete="off" value={typed} onChange={(event) => onTyped(event.target.value)} />
    </label>
  );
}

interface RateFieldProps {
  readonly rate: string;
  readonly eligible: number;
  readonly onRate: (rate: string) => void;
}

function RateField({ rate, eligible, onRate }: RateFieldProps) {
  return (
    <label className={form.field}>
      <span>
        {bulkText.rate} {isRate(rate) && `(${bulkText.rateNote(eligible, Number(rate))})`}
      </span>
      <input inputMode="numeric" autoComplete="off" value={rate} onChange={(event) => onRate(event.target.value)} />
    </label>
  );
}

function isRate(text: string): boolean {
  return /^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= RATE_MAX;
}

/** Asks for the action's parameter, which the server needs before it can plan the action. */
function ParameterForm({ kind, onChoose, onClose }: ParameterFormProps) {
  const { action, options, field, problem } = useActionParameter(kind);
  return (
    <ActionForm
      error={null}
      busy={false}
      confirm={bulkText.count}
      disabledReason={problem}
      onSubmit={() => onChoose(action, options)}
      onClose={onClose}
    >
      {field}
    </ActionForm>
  );
}
