import { useEffect, useRef } from 'react';
import { isBoolean, StoredSetting } from '../settings/stored-setting.js';

/** Handlers by `KeyboardEvent.key`, or by a two-key sequence such as `g d`. */
export type Shortcuts = Readonly<Record<string, () => void>>;

/** Single-key shortcuts can interfere with speech input and screen readers, so users can turn them off. */
export const shortcutsEnabled = new StoredSetting('shortcuts', true, isBoolean);

const PREFIX = 'g';
const PREFIX_MS = 3_000;
const registered: { current: Shortcuts }[] = [];
let prefixUntilMs = 0;

/** Registers shortcuts while the component is mounted. If several handle a key, the last one registered wins. */
export function useShortcuts(shortcuts: Shortcuts): void {
  const entry = useRef(shortcuts);
  entry.current = shortcuts;
  useEffect(() => {
    if (registered.length === 0) window.addEventListener('keydown', dispatch);
    registered.push(entry);
    return () => {
      registered.splice(registered.indexOf(entry), 1);
      if (registered.length === 0) window.removeEventListener('keydown', dispatch);
    };
  }, []);
}

function dispatch(event: KeyboardEvent): void {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || ignoresShortcuts(event.target))
    return;
  if (event.key !== 'Escape' && (!shortcutsEnabled.get() || isPopoverOpen())) return;
  const inSequence = event.timeStamp < prefixUntilMs;
  prefixUntilMs = 0;
  if (event.key === PREFIX && !inSequence) {
    prefixUntilMs = event.timeStamp + PREFIX_MS;
    return;
  }
  const call = handlerOf(inSequence ? `${PREFIX} ${event.key}` : event.key);
  if (call === undefined) return;
  event.preventDefault();
  call();
}

function handlerOf(name: string): (() => void) | undefined {
  return registered.findLast((entry) => entry.current[name] !== undefined)?.current[name];
}

/** Letters that are typed to find an item of a menu must not act on a job. Safari does not focus a clicked button. */
function isPopoverOpen(): boolean {
  return document.querySelector('[data-popover]') !== null;
}

/** Shortcuts are ignored in form fields (except checkboxes), and while a dialog is open. */
function ignoresShortcuts(target: EventTarget | null): boolean {
  if (document.querySelector('[role="dialog"]') !== null) return true;
  if (!(target instanceof Element)) return false;
  const field = target.closest('input, textarea, select, [contenteditable="true"]');
  return field !== null && !(field instanceof HTMLInputElement && field.type === 'checkbox');
}
