/**
 * Calls back after all overdue timers of this thread, and their microtasks, have run. The timer set here is the last
 * one due, and `setImmediate` runs after all timers.
 */
export function afterOverdueWork(call: () => void): void {
  setTimeout(() => setImmediate(call), 0);
}
