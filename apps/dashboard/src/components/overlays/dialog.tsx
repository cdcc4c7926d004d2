import { Dialog as Radix } from 'radix-ui';
import { createContext, type ReactNode, useContext, useEffect, useRef, useState } from 'react';
import { classNames } from '../class-names.js';
import { Button } from '../controls/button.js';
import { Icon } from '../icon.js';
import styles from './dialog.module.css';

const KEPT_OPEN = 'You have changed this form. To discard your changes, use the close button.';

const Title = createContext('');

interface DialogProps {
  readonly open: boolean;
  readonly title: string;
  readonly closeLabel: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  readonly wide?: boolean;
}

/**
 * A modal dialog that traps and restores focus. Escape or a click outside closes it, unless a field has been edited.
 * It has its own backdrop because Radix's overlay locks scrolling by injecting a style sheet, which the Content
 * Security Policy forbids.
 */
export function Dialog({ open, title, closeLabel, onClose, children, wide = false }: DialogProps) {
  const restoreFocus = useRestoreFocus(open);
  const { wasKeptOpen, handlers } = useEditGuard(open);
  return (
    <Radix.Root open={open} onOpenChange={(next) => !next && onClose()}>
      <Radix.Portal>
        <div className={styles.backdrop} />
        <Radix.Content
          className={classNames(styles.content, wide && styles.wide)}
          aria-describedby={undefined}
          onCloseAutoFocus={restoreFocus}
          {...handlers}
        >
          <header className={styles.header}>
            <Radix.Title className={styles.title}>{title}</Radix.Title>
            <Radix.Close asChild>
              <Button variant="quiet" size="small" square aria-label={closeLabel}>
                <Icon name="close" />
              </Button>
            </Radix.Close>
          </header>
          <Title value={title}>{children}</Title>
          {wasKeptOpen && (
            <p role="status" className={styles.keptOpen}>
              {KEPT_OPEN}
            </p>
          )}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

/** The title of the surrounding dialog. */
export function useDialogTitle(): string {
  return useContext(Title);
}

/** Once a field has changed, only a button closes the dialog, and the browser asks before it leaves the page. */
function useEditGuard(open: boolean) {
  const [state, setState] = useState<'untouched' | 'edited' | 'keptOpen'>('untouched');
  if (!open && state !== 'untouched') setState('untouched');
  const isEdited = state !== 'untouched';
  useEffect(() => {
    if (!isEdited) return undefined;
    const ask = (event: Event) => event.preventDefault();
    window.addEventListener('beforeunload', ask);
    return () => window.removeEventListener('beforeunload', ask);
  }, [isEdited]);
  const keepOpen = (event: Event) => {
    if (!isEdited) return;
    event.preventDefault();
    setState('keptOpen');
  };
  return {
    wasKeptOpen: state === 'keptOpen',
    handlers: { onChange: () => setState('edited'), onEscapeKeyDown: keepOpen, onInteractOutside: keepOpen },
  };
}

/**
 * Returns an `onCloseAutoFocus` handler that refocuses the element that had focus when the dialog opened, or `<main>`
 * if that element is gone. Dialogs also open from shortcuts, so there is not always a trigger button.
 */
export function useRestoreFocus(open: boolean): (event: Event) => void {
  const wasOpen = useRef(false);
  const opener = useRef<Element>(null);
  if (open && !wasOpen.current) opener.current = document.activeElement;
  wasOpen.current = open;
  return (event) => {
    event.preventDefault();
    const target = opener.current?.isConnected === true ? opener.current : document.querySelector('main');
    if (target instanceof HTMLElement) target.focus();
  };
}
