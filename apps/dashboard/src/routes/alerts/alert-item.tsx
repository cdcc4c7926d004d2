import type { Alert, AlertSilence } from '@holdfast/contract';
import { Link } from 'wouter';
import { StatusBadge } from '../../components/data/status-badge.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { problemParts } from '../../format/problem.js';
import { ActionButton, useDeniedReason } from '../actions/action-button.js';
import styles from './alerts.module.css';
import { alertsText as text } from './alerts-text.js';
import { useSetSilence } from './silence-notices.js';

export function AlertItem({ alert }: { readonly alert: Alert }) {
  const { silence } = alert;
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
          {text.period(alert)}
          {silence && <VisibleText text={text.silenced(silence.actor, silence.untilMs)} />}
        </p>
      </div>
      <SilenceButton label={text.silence} alertKey={alert.key} silence={silence} />
    </li>
  );
}

interface SilenceButtonProps {
  readonly silence: AlertSilence | undefined;
  readonly label: string;
  readonly alertKey: string;
}

export function SilenceButton({ label: title, alertKey: key, silence }: SilenceButtonProps) {
  const setSilence = useSetSilence(key, silence);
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
                setSilence(durationMs);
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
