import type { ReactNode } from 'react';
import { classNames } from '../class-names.js';
import { Icon } from '../icon.js';
import styles from './banner.module.css';

interface BannerProps {
  readonly tone: 'danger' | 'caution';
  readonly title: string;
  readonly children?: ReactNode;
  readonly action?: ReactNode;
}

/** An alert shown above the page content, without covering it. */
export function Banner({ tone, title, children, action }: BannerProps) {
  return (
    <div role="alert" className={classNames(styles.banner, styles[tone])}>
      <span className={styles.icon}>
        <Icon name="warning" />
      </span>
      <div className={styles.text}>
        <p className={styles.title}>{title}</p>
        {children !== undefined && <div className={styles.detail}>{children}</div>}
      </div>
      {action}
    </div>
  );
}
