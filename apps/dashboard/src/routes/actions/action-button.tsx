import type { AdminRole } from '@holdfast/contract';
import { roleAllows, useReadOnly, useRole } from '../../api/meta.js';
import { Button, type ButtonProps } from '../../components/controls/button.js';
import { Tooltip } from '../../components/overlays/tooltip.js';
import { actText } from './action-text.js';

interface ActButtonProps extends Omit<ButtonProps, 'onClick' | 'disabled'> {
  readonly needs: AdminRole;
  /** If set, disables the button for every role and explains why. */
  readonly unavailable?: string | undefined;
  readonly onAct: () => void;
}

/** A button that requires a role. When disabled it stays visible and focusable, with a tooltip that explains why. */
export function ActButton({ needs, unavailable, onAct, ...rest }: ActButtonProps) {
  const reason = useRefusal(needs) ?? unavailable;
  return (
    <Tooltip text={reason}>
      <Button {...rest} aria-disabled={reason !== undefined} onClick={() => reason === undefined && onAct()} />
    </Tooltip>
  );
}

/** Explains why the user may not take an action that needs this role, or returns `undefined` if they may. */
export function useRefusal(needs: AdminRole): string | undefined {
  const role = useRole();
  const isReadOnly = useReadOnly() !== undefined;
  if (isReadOnly) return actText.readOnly;
  if (roleAllows(role, needs)) return undefined;
  return role === undefined ? actText.roleUnknown : actText.needsRole(needs, role);
}
