import type { ShownSchedule } from '@holdfast/contract';
import type { ScheduleActionKind } from '../../../api/schedules.js';
import { ActionButton } from '../../actions/action-button.js';
import { useOpenDialog } from '../../actions/dialog-host.js';
import { BackfillDialog } from './backfill-dialog.js';
import { ScheduleActionDialog } from './schedule-action-dialog.js';
import { scheduleActionText as text } from './schedule-action-text.js';

/** The buttons for a schedule's actions. Each opens a dialog. */
export function ScheduleActions({ schedule }: { readonly schedule: ShownSchedule }) {
  const openDialog = useOpenDialog();
  const open = (kind: ScheduleActionKind) =>
    openDialog((close) => <ScheduleActionDialog kind={kind} schedule={schedule} onClose={close} />);
  const openBackfill = () => openDialog((close) => <BackfillDialog schedule={schedule} onClose={close} />);
  const toggle = schedule.paused === undefined ? 'pause' : 'resume';
  // A paused or finished schedule may be undeclared too, so the server decides for those.
  const isDeclared = schedule.declared && schedule.status === 'active';
  return (
    <>
      <ActionButton requiredRole="operator" onAction={() => open('runNow')}>
        {text.runNow.label}
      </ActionButton>
      <ActionButton requiredRole="operator" onAction={openBackfill}>
        {text.backfill.label}
      </ActionButton>
      <ActionButton requiredRole="operator" onAction={() => open(toggle)}>
        {text[toggle].label}
      </ActionButton>
      <ActionButton
        requiredRole="admin"
        disabledReason={isDeclared ? text.isDeclared : undefined}
        onAction={() => open('remove')}
      >
        {text.remove.label}
      </ActionButton>
    </>
  );
}
