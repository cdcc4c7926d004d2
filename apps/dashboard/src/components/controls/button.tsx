import type { ButtonHTMLAttributes, Ref } from 'react';
import { classNames } from '../class-names.js';
import styles from './button.module.css';

export interface ButtonProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'className' | 'style'> {
  /** `item` is a row of a menu. */
  readonly variant?: 'plain' | 'primary' | 'quiet' | 'danger' | 'item';
  readonly size?: 'small' | 'regular';
  /** For icon-only buttons, which also need an `aria-label`. */
  readonly square?: boolean;
  readonly ref?: Ref<HTMLButtonElement>;
}

export function Button({ variant = 'plain', size = 'regular', square = false, type = 'button', ...rest }: ButtonProps) {
  const className = classNames(styles.button, styles[variant], styles[size], square && styles.square);
  return <button {...rest} type={type} className={className} />;
}
