import type { AdminRole } from '@holdfast/contract';
import { roleAllows, useReadOnly, useRole } from '../../api/meta.js';
import { Button, type ButtonProps } from '../../components/controls/button.js';
import { Tooltip } from '../../components/overlays/tooltip.js';
import { actionText } from './action-text.js';

interface ActionButtonProps extends Omit<ButtonProps, 'onClick' | 'disabled'> {
  readonly requiredRole: AdminRole;
  /** If set, disables the button for every role and explains why. */
  readonly disabledReason?: string | undefined;
  readonly onAction: () => void;
}

/** A button that requires a role. When disabled it stays visible and focusable, with a tooltip that explains why. */
export function ActionButton({ requiredRole, disabledReason, onAction, ...rest }: ActionButtonProps) {
  const reason = useDeniedReason(requiredRole) ?? disabledReason;
  return (
    <Tooltip text={reason}>
      <Button {...rest} aria-disabled={reason !== undefined} onClick={() => reason === undefined && onAction()} />
    </Tooltip>
  );
}

/** Explains why the user may not take an action that needs this role, or returns `undefined` if they may. */
export function useDeniedReason(requiredRole: AdminRole): string | undefined {
  const role = useRole();
  const isReadOnly = useReadOnly() !== undefined;
  if (isReadOnly) return actionText.readOnly;
  if (roleAllows(role, requiredRole)) return undefined;
  return role === undefined ? actionText.roleUnknown : actionText.needsRole(requiredRole, role);
}
