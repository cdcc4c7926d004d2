import type { ButtonProps } from '../../components/controls/button.js';
import { ActionButton, useDeniedReason } from '../actions/action-button.js';
import type { RedriveRequest } from './redrive-dialog.js';
import { useRedriveDialog } from './redrive-provider.js';

interface RedriveButtonProps {
  readonly request: RedriveRequest;
  readonly label: string;
  readonly variant?: ButtonProps['variant'];
  readonly size?: ButtonProps['size'];
}

export function RedriveButton({ request, label, variant = 'plain', size = 'regular' }: RedriveButtonProps) {
  const openDialog = useRedriveDialog();
  return (
    <ActionButton requiredRole="operator" variant={variant} size={size} onAction={() => openDialog(request)}>
      {label}
    </ActionButton>
  );
}

/** For keyboard shortcuts. If the user lacks permission, `redrive` does nothing and `deniedReason` explains why. */
export function useRedriveIfAllowed(): {
  readonly deniedReason: string | undefined;
  redrive(request: RedriveRequest): void;
} {
  const openDialog = useRedriveDialog();
  const deniedReason = useDeniedReason('operator');
  return { deniedReason, redrive: (request) => deniedReason === undefined && openDialog(request) };
}
