import { type FocusEvent, type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { classNames } from '../class-names.js';
import { Button, type ButtonProps } from '../controls/button.js';
import { Icon } from '../icon.js';
import styles from './popover-button.module.css';

interface PopoverButtonProps extends Pick<ButtonProps, 'variant' | 'size'> {
  /** Without a label, the button shows three dots and is named by `title`. */
  readonly label?: ReactNode;
  /** The accessible name of the popover. */
  readonly title: string;
  /** The edge of the button with which the popover aligns. */
  readonly align?: 'start' | 'end';
  readonly children: (close: () => void) => ReactNode;
}

/** A button that opens a popover. Escape, a click outside or moving focus away closes it. */
export function PopoverButton({
  label,
  title,
  variant = 'quiet',
  size = 'small',
  align = 'end',
  children,
}: PopoverButtonProps) {
  const [open, setOpen] = useState(false);
  const container = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const panelId = useId();
  const close = () => {
    setOpen(false);
    button.current?.focus();
  };
  useOutsideClick(container.current, open, () => setOpen(false));
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !open) return;
    // Keeps the Escape shortcut from also closing the job panel or clearing the selection.
    event.preventDefault();
    close();
  };
  const onBlur = ({ relatedTarget }: FocusEvent) => {
    if (relatedTarget !== null && container.current?.contains(relatedTarget) === false) setOpen(false);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles events that bubble from its children.
    <div
      ref={container}
      className={classNames(styles.frame, variant === 'quiet' && styles.flush)}
      onKeyDown={onKeyDown}
      onBlur={onBlur}
    >
      <Button
        ref={button}
        variant={variant}
        size={size}
        square={label === undefined}
        aria-label={label === undefined ? title : undefined}
        aria-expanded={open}
        aria-controls={open ? panelId : undefined}
        onClick={() => setOpen(!open)}
      >
        {label}
        {label === undefined ? <Icon name="more" /> : <Icon name="down" size={10} />}
      </Button>
      {open && (
        <section
          id={panelId}
          aria-label={title}
          data-popover=""
          className={classNames(styles.panel, align === 'start' && styles.start)}
        >
          {children(close)}
        </section>
      )}
    </div>
  );
}

/** Clicking an element that cannot take focus gives `onBlur` no target, so outside clicks need their own listener. */
function useOutsideClick(container: HTMLElement | null, open: boolean, onPress: () => void): void {
  useEffect(() => {
    if (!open) return undefined;
    const onPointerDown = ({ target }: PointerEvent) => {
      if (target instanceof Node && container?.contains(target) === false) onPress();
    };
    document.addEventListener('pointerdown', onPointerDown);
    return () => document.removeEventListener('pointerdown', onPointerDown);
  });
}
