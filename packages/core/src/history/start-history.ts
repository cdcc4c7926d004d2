import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { type Clock, type JobStore, StoreFullError } from '@holdfast/contract';
import {
  checkInteger,
  checkOptions,
  expireEntries,
  HEARTBEATS,
  HISTORY_NAMESPACE,
  optionsOf,
  perStore,
} from '@holdfast/contract/internal';
import { endsWithin } from '../runtime/delays.js';
import { PassLoop, periodicPass } from '../runtime/pass-loop.js';
import { systemClock } from '../runtime/system-clock.js';
import { endedAttemptsOf } from '../worker/attempts/ended-attempts.js';
import { publishMaxAge, readMaxAge } from './history-table.js';
import { IncidentRecorder } from './incidents/incident-recorder.js';
import type { LocalHistory } from './read-intervals.js';
import { SeriesRecorder } from './series-recorder.js';
import { HOUR_MS, MAX_AGE_MS } from './slots.js';
import { WorkRecorder } from './work-recorder.js';

/** How long `close` waits for the store, in case it is unavailable. */
const CLOSE_MS = 5000;

export interface HistoryOptions {
  /** An open store. Closing the history does not close it. */
  readonly store: JobStore;
  /**
   * How long the history is kept. If you omit it, the last value that any process has set applies.
   * @defaultValue 30 days
   * @range 1 h to 366 days
   */
  readonly maxAgeMs?: number;
  /**
   * The source of time and timers. Tests can pass a virtual clock.
   * @defaultValue The system clock
   */
  readonly clock?: Clock;
}

export interface HistoryRecording {
  /** Stores the remaining measurements. Call it after closing the workers. Never rejects. */
  close(): Promise<void>;
}

export const localHistoryOf: (store: object) => LocalHistory = perStore(() => ({ recorder: undefined }));

/**
 * Records the history that the dashboard shows, including the attempts of this process's workers on the store. It does
 * nothing if the store is read-only, has no entries or is already being recorded. It never keeps the process alive.
 *
 * Alerts use the outcomes that it records by job name and step. Without them, failures are critical without an early
 * warning, a long wait after `RateLimited` counts as a stall, and snoozes go unnoticed.
 * @throws InvalidArgumentError
 * @example
 * const history = startHistory({ store });
 */
export function startHistory(options: HistoryOptions): HistoryRecording {
  checkOptions(optionsOf('startHistory', 'startHistory'), options, ['store', 'maxAgeMs', 'clock']);
  const { store, maxAgeMs, clock = systemClock } = options;
  if (maxAgeMs !== undefined) checkHistoryAge('maxAgeMs', maxAgeMs);
  const local = localHistoryOf(store);
  if (store.capabilities.readOnly || local.recorder !== undefined) return { close: async () => {} };

  const parts = {
    store,
    clock,
    maxAgeMs: MAX_AGE_MS,
    id: randomUUID(),
    process: { pid: process.pid, host: hostname() },
  };
  const series = new SeriesRecorder(parts);
  const incidents = new IncidentRecorder(parts);
  const work = new WorkRecorder(parts);
  let unpublishedMs = maxAgeMs;
  const record = async (isFinal: boolean): Promise<void> => {
    parts.maxAgeMs = maxAgeMs ?? (await readMaxAge(store));
    await incidents
      .record(isFinal)
      .finally(() => work.flush().catch(ignoreFullStore))
      .finally(() => series.flush(isFinal).catch(ignoreFullStore));
    if (unpublishedMs !== undefined)
      unpublishedMs = await publishMaxAge(store, unpublishedMs).then(
        () => undefined,
        () => maxAgeMs,
      );
  };
  const unsubscribe = endedAttemptsOf(store).add(({ job, outcome, runMs }) => series.addAttempt(job, outcome, runMs));
  local.recorder = series;
  return startRecording(store, clock, record, () => {
    unsubscribe();
    work.stop();
    local.recorder = undefined;
  });
}

/** Records only the part of the history that alerts need. */
export function startRecentWork(store: JobStore): HistoryRecording {
  if (store.capabilities.readOnly) return { close: async () => {} };
  const work = new WorkRecorder({ store, clock: systemClock, maxAgeMs: MAX_AGE_MS });
  const record = async (): Promise<void> => {
    await work.flush().catch(ignoreFullStore);
    await expireEntries(store, HISTORY_NAMESPACE);
  };
  return startRecording(store, systemClock, record, () => work.stop());
}

function startRecording(
  store: JobStore,
  clock: Clock,
  record: (isFinal: boolean) => Promise<void>,
  onClosed: () => void,
): HistoryRecording {
  const pass = periodicPass('history', HEARTBEATS.history.renewalMs, () => record(false));
  const loop = new PassLoop(pass, { store, clock, onStoreClosed: () => void close() });
  let closed: Promise<void> | undefined;

  async function close(): Promise<void> {
    closed ??= loop.close(async () => {
      // Nothing is left to retry a failure.
      if (store.health().status !== 'closed') await record(true).catch(() => {});
      onClosed();
    });
    if (store.health().status !== 'failed') await endsWithin(clock, CLOSE_MS, closed);
  }

  void loop.start();
  return { close };
}

export function checkHistoryAge(option: string, ageMs: number): void {
  checkInteger(option, ageMs, HOUR_MS, MAX_AGE_MS);
}

/** A full disk is reported on its own. The measurements wait until there is space. */
function ignoreFullStore(error: unknown): void {
  if (!(error instanceof StoreFullError)) throw error;
}
