import type { ButtonProps } from '../../components/controls/button.js';
import { ActButton, useRefusal } from '../actions/action-button.js';
import type { RedriveRequest } from './redrive-dialog.js';
import { useAskToRedrive } from './redrive-provider.js';

interface RedriveButtonProps {
  readonly request: RedriveRequest;
  readonly label: string;
  readonly look?: ButtonProps['look'];
  readonly size?: ButtonProps['size'];
  /** If set, disables the button for every role and explains why. */
  readonly unavailable?: string | undefined;
}

export function RedriveButton({ request, label, look = 'plain', size = 'regular', unavailable }: RedriveButtonProps) {
  const ask = useAskToRedrive();
  return (
    <ActButton needs="operator" look={look} size={size} unavailable={unavailable} onAct={() => ask(request)}>
      {label}
    </ActButton>
  );
}

/** For keyboard shortcuts. If the user lacks permission, `redrive` does nothing and `deniedReason` explains why. */
export function useRedriveIfAllowed(): {
  readonly refusal: string | undefined;
  redrive(request: RedriveRequest): void;
} {
  const ask = useAskToRedrive();
  const refusal = useRefusal('operator');
  return { refusal, redrive: (request) => refusal === undefined && ask(request) };
}
