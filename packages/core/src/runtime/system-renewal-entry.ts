// Entry point of the thread that renews leases while the application's event loop is blocked. It imports only Node's
// modules until then, so that it uses little memory.
import { type MessagePort, workerData } from 'node:worker_threads';
import type { RenewLeases } from '@holdfast/contract/internal';
import type { FromRenewalThread, LeaseReport, RenewalStatus, ToRenewalThread } from './renewal-thread.js';

/** If the event loop is blocked for this many lease periods, a handler is probably in an endless loop. */
const BLOCKED_LEASES_MAX = 10;
/** The first renewal starts when half of a lease is left, so a lease survives two that fail. */
const RENEWALS_PER_LEASE = 6;
/** Even with a short lease, waiting for a slow connection is quicker than opening a new one. */
const TIMEOUT_MS_MIN = 5000;

const port: MessagePort = workerData;
const reports = new Map<number, LeaseReport>();
let startedAtMs = Number.NEGATIVE_INFINITY;
let isRenewing = false;
let timer: NodeJS.Timeout | undefined;

port.on('message', ({ id, report }: ToRenewalThread) => {
  if (report === undefined) reports.delete(id);
  else reports.set(id, report);
  schedule();
});

function nowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

function schedule(): void {
  clearTimeout(timer);
  if (isRenewing || reports.size === 0) return;
  const dueAtMs = [...reports.values()].map(({ renewedAtMs, leaseMs }) =>
    Math.max(renewedAtMs + leaseMs / 2, startedAtMs + leaseMs / RENEWALS_PER_LEASE),
  );
  timer = setTimeout(() => void renewAll(), Math.max(0, Math.min(...dueAtMs) - nowMs()));
}

/** Includes the workers that are not due yet, so that one connection serves all of them. */
async function renewAll(): Promise<void> {
  startedAtMs = nowMs();
  for (const [id, { atMs, leaseMs }] of reports) {
    if (startedAtMs - atMs < BLOCKED_LEASES_MAX * leaseMs) continue;
    reports.delete(id);
    send(id, { problem: `A thread renews leases for at most ${BLOCKED_LEASES_MAX} times leaseMs.` });
  }
  const renewing = [...reports];
  isRenewing = true;
  try {
    if (renewing.length > 0) await renew([...reports.values()]);
    for (const [id, { leaseMs }] of renewing) send(id, { keptUntilMs: startedAtMs + leaseMs, problem: undefined });
  } catch (error) {
    const problem = `A thread tried to renew the leases, but could not reach the store (${error instanceof Error ? error.message : error}).`;
    for (const [id] of renewing) send(id, { problem });
  }
  isRenewing = false;
  schedule();
}

async function renew(due: readonly LeaseReport[]): Promise<void> {
  // The latest report has the latest connection settings, such as a renewed certificate.
  const latest = due.reduce((one, other) => (other.atMs > one.atMs ? other : one));
  const { path, base = import.meta.url, data } = latest.module;
  const { renewLeases }: { renewLeases: RenewLeases<unknown> } = await import(new URL(path, base).href);
  const shortestMs = Math.min(...due.map(({ leaseMs }) => leaseMs));
  const timeoutMs = Math.ceil(Math.max(TIMEOUT_MS_MIN, shortestMs / RENEWALS_PER_LEASE));
  const held = due.map(({ worker, leaseMs, tokens, claimingSinceMs }) => {
    // The store measures the age only after it has connected.
    return { worker, leaseMs, tokens, claimedWithinMs: Math.ceil(nowMs() - claimingSinceMs) + timeoutMs };
  });
  await renewLeases(data, held, timeoutMs);
}

function send(id: number, status: RenewalStatus): void {
  port.postMessage({ id, ...status } satisfies FromRenewalThread);
}
