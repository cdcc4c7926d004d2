import type { Alert, AlertsResponse } from '@holdfast/contract';
import { Link } from 'wouter';
import { useSilenceAlert } from '../../api/alerts.js';
import { StatusBadge } from '../../components/data/status-badge.js';
import { showToast } from '../../components/feedback/toasts.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { problemParts } from '../../format/problem.js';
import { ActionButton, useDeniedReason } from '../actions/action-button.js';
import styles from './alerts.module.css';
import { alertsText as text } from './alerts-text.js';

interface AlertItemProps {
  readonly alert: Alert;
  readonly silence: AlertsResponse['silences'][number] | undefined;
}

export function AlertItem({ alert, silence }: AlertItemProps) {
  const isFiring = alert.clearedAtMs === undefined;
  const { headline, details } = problemParts(alert);
  const description = <VisibleText text={headline} />;
  return (
    <li className={styles.alert}>
      <span>
        {isFiring ? (
          <StatusBadge tone={alert.severity} label={text[alert.severity]} />
        ) : (
          <StatusBadge tone="notice" icon="completed" label={text.cleared} />
        )}
      </span>
      <div className={styles.text}>
        {alert.path === undefined ? description : <Link href={alert.path}>{description}</Link>}
        {details.length > 0 && (
          <p className={styles.detail}>
            <VisibleText text={details.join(' · ')} />
          </p>
        )}
        <p className={styles.detail}>
          {text.period(alert.firedAtMs, alert.clearedAtMs)}
          {silence && <VisibleText text={text.silenced(silence.actor, silence.untilMs)} />}
        </p>
      </div>
      <SilenceButton label={text.silence} alertKey={alert.key} silence={silence} />
    </li>
  );
}

interface SilenceButtonProps extends Pick<AlertItemProps, 'silence'> {
  readonly label: string;
  readonly alertKey: string;
}

export function SilenceButton({ label: title, alertKey: key, silence }: SilenceButtonProps) {
  const { mutate } = useSilenceAlert();
  const onError = ({ message }: Error) => showToast({ tone: 'failed', text: text.silenceFailed, detail: message });
  const choices = [...text.durations, ...(silence ? [{ label: text.endSilence, durationMs: 0 }] : [])];
  if (useDeniedReason('operator') !== undefined) {
    return (
      <ActionButton requiredRole="operator" variant="quiet" size="small" onAction={() => {}}>
        {title}
      </ActionButton>
    );
  }
  return (
    <PopoverButton label={title} title={title}>
      {(close) => (
        <div className={styles.choices}>
          {choices.map(({ label, durationMs }) => (
            <ActionButton
              key={label}
              requiredRole="operator"
              variant="quiet"
              onAction={() => {
                close();
                mutate({ key, durationMs }, { onError });
              }}
            >
              {label}
            </ActionButton>
          ))}
        </div>
      )}
    </PopoverButton>
  );
}
