import { createHash } from 'node:crypto';
import type { Clock, EntryWrite, JobStore } from '@holdfast/contract';
import { HISTORY_NAMESPACE as namespace } from '@holdfast/contract/internal';
import { idleFor, PassLoop, type PassResult, systemClock } from '@holdfast/core/internal';
import { callSecretUrl } from './webhook.js';

/** Healthchecks.io accepts five requests a minute. */
const INTERVAL_MS = 15_000;
/** Longer than the interval, so that a process which cannot reach the monitor leaves the next request to another. */
const RETRY_MS = 20_000;
const TIMEOUT_MS = 10_000;
/** The history deletes the entry of a URL that has not been used for this long. */
const KEPT_MS = 3_600_000;

/** What the processes with the same URL share. This is a stored format, with the time from the store's clock. */
interface LastRequest {
  readonly atMs: number;
  /** Why the latest finished request failed. Every process reports it, because the processes take turns. */
  readonly error?: string | undefined;
}

/** Calls an outside monitor while the store is open and responds. Only one process does so in each interval. */
export function startHeartbeat(store: JobStore, url: string, clock: Clock = systemClock): PassLoop {
  const pass = { task: 'alert heartbeat', retryMs: RETRY_MS, run: () => requestIfDue(store, url) };
  const loop = new PassLoop(pass, { store, clock });
  void loop.start();
  return loop;
}

async function requestIfDue(store: JobStore, url: string): Promise<PassResult> {
  // The URL is a secret.
  const key = `heartbeat/${createHash('sha256').update(url).digest('hex')}`;
  const {
    entries: [entry],
    nowMs,
  } = await store.entries({ namespace, keys: [key] });
  if (store.health().status !== 'open') return idleFor(INTERVAL_MS);
  const last: LastRequest = entry === undefined ? { atMs: -Infinity } : JSON.parse(entry.value);
  // A time far in the future was written before the clock was set back.
  const waitMs = INTERVAL_MS - Math.abs(nowMs - last.atMs);
  if (waitMs > 0) return idleUnlessFailed(waitMs, last.error);

  const writeOf = (error: string | undefined): EntryWrite => {
    return { namespace, key, value: JSON.stringify({ atMs: nowMs, error }), dueAtMs: Math.ceil(nowMs + KEPT_MS) };
  };
  const claim = await store.commit({ writes: [{ ...writeOf(last.error), ifVersion: entry?.version ?? null }] });
  if (claim.outcome === 'conflict') return idleUnlessFailed(INTERVAL_MS, last.error);
  const error = await callSecretUrl('alerts.heartbeatUrl', url, { signal: AbortSignal.timeout(TIMEOUT_MS) }).then(
    () => undefined,
    ({ message }: Error) => message,
  );
  if (error !== last.error) await store.commit({ writes: [writeOf(error)] });
  return idleUnlessFailed(INTERVAL_MS, error);
}

function idleUnlessFailed(ms: number, error: string | undefined): PassResult {
  if (error !== undefined) throw new Error(error);
  return idleFor(ms);
}
