import { type DOMAttributes, type KeyboardEvent, type PointerEvent, useRef, useState } from 'react';
import { type Intervals, type Period, periodOf } from './series.js';

/** A shorter movement is a click. */
const MIN_DRAG_PIXELS = 5;

export interface CursorProps {
  /** The index of the interval under the cursor. */
  readonly cursor: number | null;
  readonly onCursor: (index: number | null) => void;
  readonly onZoom: (period: Period) => void;
}

/** Moves a chart's cursor and selects a period, by dragging or as text is selected with the keyboard. */
export function usePeriodSelection(intervals: Intervals, { cursor, onCursor, onZoom }: CursorProps) {
  const [anchor, setAnchor] = useState<number | null>(null);
  const pressedAtX = useRef(0);
  const selection = anchor === null || cursor === null ? undefined : periodOf(intervals, anchor, cursor);
  const clear = () => {
    setAnchor(null);
    onCursor(null);
  };
  const zoomTo = (index: number) => {
    clear();
    onZoom(periodOf(intervals, anchor ?? index, index));
  };
  const handlers: DOMAttributes<HTMLElement> = {
    onPointerDown: (event) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      pressedAtX.current = event.clientX;
      setAnchor(indexAt(event, intervals));
      onCursor(indexAt(event, intervals));
    },
    onPointerMove: (event) => onCursor(indexAt(event, intervals)),
    onPointerUp: (event) => {
      const isDrag = anchor !== null && Math.abs(event.clientX - pressedAtX.current) >= MIN_DRAG_PIXELS;
      if (isDrag) zoomTo(indexAt(event, intervals));
      else setAnchor(null);
    },
    // After a tap, the values stay until the chart loses focus.
    onPointerLeave: (event) => event.pointerType !== 'touch' && clear(),
    onPointerCancel: clear,
    onBlur: clear,
    onKeyDown: (event) => {
      if (event.key === 'Escape') clear();
      if (event.key === 'Enter' && cursor !== null) zoomTo(cursor);
      const target = indexAfter(event, cursor ?? intervals.length, intervals);
      if (target === undefined) return;
      event.preventDefault();
      setAnchor(event.shiftKey ? (anchor ?? cursor ?? intervals.length - 1) : null);
      onCursor(target);
    },
  };
  return { selection, handlers };
}

function indexAt({ currentTarget, clientX }: PointerEvent, { length }: Intervals): number {
  const { left, width } = currentTarget.getBoundingClientRect();
  return clamp(Math.floor(((clientX - left) / width) * length), length);
}

function indexAfter(
  { key, altKey, ctrlKey, metaKey }: KeyboardEvent,
  from: number,
  { length }: Intervals,
): number | undefined {
  // The browser uses these combinations, for example to go back.
  if (altKey || ctrlKey || metaKey) return undefined;
  const page = Math.ceil(length / 10);
  const step = { ArrowLeft: -1, ArrowRight: 1, PageUp: -page, PageDown: page, Home: -length, End: length }[key];
  return step === undefined ? undefined : clamp(from + step, length);
}

function clamp(index: number, length: number): number {
  return Math.min(length - 1, Math.max(0, index));
}
