import { type ReactNode, useEffect, useSyncExternalStore } from 'react';
import { classNames } from '../class-names.js';
import { Button } from '../controls/button.js';
import { Icon } from '../icon.js';
import styles from './toasts.module.css';

export interface Toast {
  readonly id: number;
  readonly tone: 'done' | 'notice' | 'failed';
  readonly text: string;
  readonly detail?: ReactNode;
  /** Keeps a toast until it is dismissed, like a failure. */
  readonly isLasting?: true;
  /** An optional button, such as Undo. */
  readonly action?: { readonly label: string; readonly run: () => void };
}

const ICONS = { done: 'completed', notice: 'info', failed: 'warning' } as const;
const SHOWN_MAX = 3;
const DONE_MS = 10_000;
let toasts: readonly Toast[] = [];
let lastId = 0;
const listeners = new Set<() => void>();

/** Reports the result of an action. Failures stay until they are dismissed, and the others expire. */
export function showToast(toast: Omit<Toast, 'id'>): void {
  lastId += 1;
  const all = [...toasts, { ...toast, id: lastId }];
  const dropped = all.length > SHOWN_MAX ? toasts.find((shown) => !shown.isLasting) : undefined;
  change(all.filter((shown) => shown !== dropped));
}

function change(next: readonly Toast[]): void {
  toasts = next;
  for (const listener of listeners) listener();
}

function dismiss(id: number): void {
  change(toasts.filter((toast) => toast.id !== id));
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

interface ToastsProps {
  readonly label: string;
  readonly dismissLabel: string;
  /** Persistent content above the toasts. */
  readonly children?: ReactNode;
}

/** The live region is always mounted, because screen readers only announce changes to a region that already exists. */
export function Toasts({ label, dismissLabel, children }: ToastsProps) {
  const shown = useSyncExternalStore(subscribe, () => toasts);
  return (
    <section aria-label={label} className={styles.region}>
      {children}
      <div role="status" aria-live="polite" className={styles.list}>
        {shown.map((toast) => (
          <ToastCard key={toast.id} toast={toast} dismissLabel={dismissLabel} />
        ))}
      </div>
    </section>
  );
}

function ToastCard({ toast, dismissLabel }: { readonly toast: Toast; readonly dismissLabel: string }) {
  useEffect(() => {
    if (toast.tone === 'failed' || toast.isLasting) return undefined;
    const timer = setTimeout(() => dismiss(toast.id), DONE_MS);
    return () => clearTimeout(timer);
  }, [toast]);
  return (
    <div className={classNames(styles.toast, styles[toast.tone])}>
      <span className={styles.icon}>
        <Icon name={ICONS[toast.tone]} />
      </span>
      <div className={styles.text}>
        <p>{toast.text}</p>
        {toast.detail !== undefined && <p className={styles.detail}>{toast.detail}</p>}
      </div>
      {toast.action !== undefined && <ToastAction id={toast.id} action={toast.action} />}
      <Button variant="quiet" size="small" square aria-label={dismissLabel} onClick={() => dismiss(toast.id)}>
        <Icon name="close" />
      </Button>
    </div>
  );
}

function ToastAction({ id, action }: { readonly id: number; readonly action: NonNullable<Toast['action']> }) {
  const run = () => {
    dismiss(id);
    action.run();
  };
  return (
    <Button size="small" onClick={run}>
      {action.label}
    </Button>
  );
}
