import { classNames } from '../class-names.js';
import { Icon, type IconName } from '../icon.js';
import styles from './state-badge.module.css';

const TONES = {
  critical: { icon: 'dead', style: styles.critical },
  warning: { icon: 'warning', style: styles.retrying },
  notice: { icon: 'info', style: styles.cancelled },
  good: { icon: 'completed', style: styles.completed },
} as const;

interface StatusBadgeProps {
  readonly tone: keyof typeof TONES;
  readonly icon?: IconName;
  readonly label: string;
}

/** Each tone has its own icon, so severity does not depend on colour. */
export function StatusBadge({ tone, icon = TONES[tone].icon, label }: StatusBadgeProps) {
  return (
    <span className={classNames(styles.badge, TONES[tone].style, styles.plain)}>
      <Icon name={icon} size={13} />
      <span>{label}</span>
    </span>
  );
}
