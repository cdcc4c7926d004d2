import type { SettleKind } from './events.js';
import type { History, Lease } from './history.js';

/** The store rounds times to whole milliseconds. */
const ROUNDING_MS = 2;

/** Returns the violated guarantees. The store must have been drained, so that every stored job was delivered. */
export function checkHistory(history: History): string[] {
  const problems = [...history.problems, ...checkEnqueues(history)];
  for (const leases of history.leases.values()) {
    for (const [index, lease] of leases.entries()) {
      const next = leases[index + 1];
      const found = [
        ...checkResults(lease),
        ...checkEarlierAttempts(lease, leases, history),
        ...(next === undefined ? checkFinished(lease) : checkRedelivery(lease, next, history)),
      ];
      problems.push(...found.map((text) => `Job ${lease.id}, lease ${lease.token} of ${lease.process}: ${text}.`));
    }
  }
  return problems;
}

function* checkEnqueues({ enqueues, leases }: History): Iterable<string> {
  const idByKey = new Map<string, string>();
  for (const [id, [first, ...others]] of leases) {
    const { key } = first!;
    if (idByKey.has(key)) yield `${key} was stored twice, as ${idByKey.get(key)} and ${id}.`;
    if (others.some((lease) => lease.key !== key)) yield `Job ${id} was delivered with different payloads.`;
    idByKey.set(key, id);
  }
  const requested = [...enqueues.values()].flatMap(({ jobs }) => jobs);
  const dedupeKeyById = new Map(requested.map(({ key, dedupeKey }) => [idByKey.get(key), dedupeKey]));
  for (const [call, { jobs, results }] of enqueues) {
    if (results === undefined) {
      const stored = jobs.filter(({ key }) => idByKey.has(key)).length;
      if (stored !== 0 && stored !== jobs.length) yield `Enqueue ${call} stored ${stored} of its ${jobs.length} jobs.`;
      continue;
    }
    for (const [index, { key, dedupeKey }] of jobs.entries()) {
      const { id, outcome } = results[index] ?? {};
      const storedAs = idByKey.get(key);
      if (outcome === 'duplicate') {
        const isRight = storedAs === undefined && dedupeKey !== undefined && dedupeKeyById.get(id ?? '') === dedupeKey;
        if (!isRight) yield `${key} was wrongly reported as a duplicate of ${id}.`;
      } else if (storedAs === undefined) yield `${key} was confirmed as ${id} and is lost.`;
      else if (storedAs !== id) yield `${key} was confirmed as ${id} but stored as ${storedAs}.`;
    }
  }
}

/** A process that is still making calls keeps its leases until they expire. */
function* checkResults({ calls, expiresAtMs }: Lease): Iterable<string> {
  for (const { kind, returned } of calls) {
    if (returned === undefined || returned.result === 'ok' || returned.atMs >= expiresAtMs - ROUNDING_MS) continue;
    yield `${kind} returned ${returned.result} although the lease had not expired`;
  }
}

function* checkFinished(last: Lease): Iterable<string> {
  const ack = callOf(last, 'ack');
  if (ack === undefined || (ack.returned?.result ?? 'ok') !== 'ok') yield 'the job was never completed';
}

function* checkRedelivery(lease: Lease, next: Lease, history: History): Iterable<string> {
  if (callOf(lease, 'ack')?.returned?.result === 'ok') yield `the job was acked, and delivered again as ${next.token}`;
  const earliestEndMs = Math.min(
    lease.expiresAtMs - ROUNDING_MS,
    history.ends.get(lease.process)?.atMs ?? Number.POSITIVE_INFINITY,
    (callOf(lease, 'fail') ?? callOf(lease, 'release'))?.calledAtMs ?? Number.POSITIVE_INFINITY,
  );
  const wasUsedLater = lease.calls.some(
    (call) => call.calledAtMs > next.receivedAtMs && call.returned?.result === 'ok',
  );
  if (next.receivedAtMs < earliestEndMs || wasUsedLater) yield `the lease was valid at the same time as ${next.token}`;
  const mustCount =
    callOf(lease, 'fail')?.returned?.result === 'ok' ||
    (history.wasKilled(lease.process) && callOf(lease, 'release') === undefined);
  if (next.attempt < lease.attempt + (mustCount ? 1 : 0)) {
    yield `attempt ${lease.attempt} was not counted, as the next one is ${next.attempt}`;
  }
}

/**
 * Only a `fail` call or a kill may use up an attempt. This reads the store's own record, because a process can be
 * killed before it has recorded a claim.
 */
function* checkEarlierAttempts(lease: Lease, leases: readonly Lease[], history: History): Iterable<string> {
  if (lease.earlier === undefined) return;
  const counted = lease.earlier.filter(({ outcome }) => outcome !== 'released');
  if (counted.length !== lease.attempt - 1) yield `attempt ${lease.attempt} follows ${counted.length} counted attempts`;
  const killed = new Set<string>();
  for (const { attempt, worker, outcome } of counted) {
    if (outcome === 'processEnded' && history.wasKilled(worker) && !killed.has(worker)) {
      killed.add(worker);
      continue;
    }
    const wasFailed = leases.some((it) => it.process === worker && it.attempt === attempt && callOf(it, 'fail'));
    if (outcome !== 'failed' || !wasFailed) yield `attempt ${attempt} in ${worker} was wrongly counted as ${outcome}`;
  }
}

function callOf({ calls }: Lease, kind: SettleKind) {
  return calls.find((call) => call.kind === kind);
}
