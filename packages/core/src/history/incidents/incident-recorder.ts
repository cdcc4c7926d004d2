import {
  type Clock,
  type Entry,
  type EntryWrite,
  type Incident,
  type JobStore,
  type ProcessIdentity,
  type StorageReport,
  StoreFullError,
} from '@holdfast/contract';
import {
  HEARTBEATS,
  isAlive,
  isInternalQueue,
  lastPresenceMs,
  logReport,
  PRESENCES,
  readKeys,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { chunksOf } from '../../runtime/chunks.js';
import {
  crashRetractions,
  INCIDENT_KINDS,
  INCIDENTS_NAMESPACE,
  incidentWrite,
  trimIncidents,
} from './incident-table.js';
import { endOnLog, LOG_RENEWAL_MS, type Presence, presenceOf } from './presence.js';

export interface IncidentRecorderOptions {
  readonly store: JobStore;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  /** Unique to this recorder. */
  readonly id: string;
  readonly process: ProcessIdentity;
  readonly maxAgeMs: number;
}

/** What one pass has read. */
interface Observation {
  readonly nowMs: number;
  readonly own: Entry | undefined;
  readonly others: readonly Entry[];
  readonly log: StorageReport | undefined;
}

const namespace = INCIDENTS_NAMESPACE;
const PRESENCE = PRESENCES.prefix;
const TRIM_EVERY_MS = 3_600_000;

/**
 * Stores the incidents that this process can observe. Every write has a fixed key or is conditional, so processes that
 * observe the same incident store it once, and a failed pass can be repeated.
 */
export class IncidentRecorder {
  readonly #store: JobStore;
  readonly #options: IncidentRecorderOptions;
  /** Of the incidents that the store still reports, those that are known to be stored. */
  #storedKeys = new Set<string>();
  #startedAtMs: number | undefined;
  #wasPresent = false;
  #claimed = 0;
  #fullSinceMs: number | undefined;
  // These are monotonic times.
  #succeededAtMs: number;
  #interruptedAtMs = -Infinity;
  #trimmedAtMs = -Infinity;

  constructor(options: IncidentRecorderOptions) {
    this.#store = options.store;
    this.#options = options;
    this.#succeededAtMs = options.clock.monotonicMs();
  }

  /** Runs one pass. Call it at startup, every 10 to 15 seconds, and at shutdown. Calls must not overlap. */
  async record(isStopping = false): Promise<void> {
    const seen = await this.#observe();
    this.#startedAtMs ??= seen.nowMs;
    this.#fullSinceMs ??= seen.log?.diskReserve?.fullSinceMs;
    // A stop is recorded even on a full disk, because the others would take it for a crash.
    if (seen.log?.diskReserve?.fullSinceMs !== undefined && !isStopping) return;
    try {
      await this.#recordOwnProcess(seen, this.#startedAtMs, isStopping);
      await this.#recordEndedProcesses(seen);
      await this.#recordReported(seen);
      await this.#recordFullDisk(seen);
      await this.#trim(seen);
      this.#succeededAtMs = this.#options.clock.monotonicMs();
    } catch (error) {
      if (!(error instanceof StoreFullError)) throw error;
      this.#fullSinceMs ??= seen.nowMs;
    }
  }

  async #observe(): Promise<Observation> {
    const store = this.#store;
    const { entries, nowMs } = await store.entries({ ...PRESENCES, limit: STORE_LIMITS.entriesMax });
    // Read second, so that it lists every running process whose presence was read.
    const log = await logReport(store);
    const own = entries.find(({ key }) => key === PRESENCE + this.#options.id);
    return { nowMs: Math.floor(nowMs), own, others: entries.filter((entry) => entry !== own), log };
  }

  async #recordOwnProcess({ nowMs, own, log }: Observation, startedAtMs: number, isStopping: boolean): Promise<void> {
    const { id, process } = this.#options;
    const presence = presenceOf(process, nowMs, log);
    const isIdleLog = log !== undefined && !(await this.#isLogBusy());
    if (own !== undefined && !isStopping && isCurrent(JSON.parse(own.value) as Presence, presence, isIdleLog)) return;
    const value = isStopping ? null : JSON.stringify(presence);
    const writes: EntryWrite[] = [{ namespace, key: PRESENCE + id, value, ifVersion: own?.version ?? null }];
    if (!this.#wasPresent) writes.push(incidentWrite({ kind: 'started', atMs: startedAtMs, process }, id));
    // This process was only frozen or disconnected, for so long that another took it for crashed.
    else if (own === undefined) writes.push(...(await crashRetractions(this.#store, id)));
    if (isStopping) writes.push(incidentWrite({ kind: 'stopped', atMs: nowMs, process }, id));
    await this.#store.commit({ writes, ...(isStopping && { essential: true }) });
    this.#wasPresent = true;
  }

  /** Whether jobs have run since the last pass. A crash must then be dated precisely. */
  async #isLogBusy(): Promise<boolean> {
    const earlier = this.#claimed;
    this.#claimed = (await this.#store.metrics()).totals.claimed;
    return this.#claimed !== earlier || (await this.#store.leases(1)).length > 0;
  }

  async #recordEndedProcesses({ nowMs, others, log }: Observation): Promise<void> {
    const trustsSilence = this.#trustsSilence();
    const lastSeenMs = lastPresenceMs(others);
    const downMs =
      log?.sharing?.takeovers.length || (log?.sharing?.processes.length ?? 1) > 1 ? 0 : this.#startedAtMs! - lastSeenMs;
    for (const { key, value, version } of others) {
      const presence = JSON.parse(value) as Presence;
      const { process, seenAtMs } = presence;
      const isSilent = trustsSilence && !isAlive(HEARTBEATS.history, seenAtMs, nowMs);
      const kind = log === undefined ? isSilent && 'crashed' : endOnLog(presence, log, nowMs);
      if (!kind) continue;
      const incident: Incident =
        kind === 'crashed'
          ? { kind, atMs: nowMs, process, lastSeenAtMs: seenAtMs, ...(downMs > 0 && { downMs }) }
          : { kind, atMs: seenAtMs, process };
      const deletion = { namespace, key, value: null, ifVersion: version };
      await this.#store.commit({ writes: [deletion, incidentWrite(incident, key.slice(PRESENCE.length))] });
    }
  }

  /** False for a while after an outage of the store, during which the others could not renew their presence either. */
  #trustsSilence(): boolean {
    const atMs = this.#options.clock.monotonicMs();
    if (atMs - this.#succeededAtMs > HEARTBEATS.history.timeoutMs / 2) this.#interruptedAtMs = atMs;
    return atMs - this.#interruptedAtMs > HEARTBEATS.history.timeoutMs;
  }

  /** Stores the lease expiries and takeovers, of which the store reports only the latest. */
  async #recordReported({ nowMs, log }: Observation): Promise<void> {
    const store = this.#store;
    const oldestMs = nowMs - this.#options.maxAgeMs;
    const expiries = [...(await store.leaseExpiries()), ...(log?.interruptedLeases ?? [])].filter(
      ({ queue, atMs }) => atMs >= oldestMs && !isInternalQueue(queue),
    );
    const takeovers = log?.sharing?.takeovers.filter(({ atMs }) => atMs >= oldestMs) ?? [];
    const reported = [
      ...expiries.map((expiry) =>
        incidentWrite(
          { kind: expiry.cause ? 'leaseInterrupted' : 'leaseExpired', ...expiry },
          `${expiry.id}/${expiry.attempt}`,
        ),
      ),
      ...takeovers.map((takeover) => incidentWrite({ kind: 'takeover', ...takeover })),
    ];
    const unstored = new Map(
      reported.filter(({ key }) => !this.#storedKeys.has(key)).map((write) => [write.key, write]),
    );
    if (unstored.size === 0) return;
    for (const { key } of (await readKeys(store, namespace, [...unstored.keys()])).entries) unstored.delete(key);
    if (unstored.size > 0) {
      for (const writes of chunksOf([...unstored.values()], STORE_LIMITS.entriesMax)) await store.commit({ writes });
      await trimIncidents(store, 'leaseExpired', oldestMs);
    }
    this.#storedKeys = new Set(reported.map(({ key }) => key));
  }

  /** Processes notice a full disk at different times, so the first to record it does so for all. */
  async #recordFullDisk({ nowMs }: Observation): Promise<void> {
    const atMs = this.#fullSinceMs;
    if (atMs === undefined) return;
    const key = 'last-full-at';
    const [last] = (await readKeys(this.#store, namespace, [key])).entries;
    if (last === undefined || Number(last.value) < atMs) {
      const mark = { namespace, key, value: String(nowMs), ifVersion: last?.version ?? null };
      await this.#store.commit({ writes: [mark, incidentWrite({ kind: 'diskFull', atMs, untilMs: nowMs })] });
    }
    this.#fullSinceMs = undefined;
  }

  async #trim({ nowMs }: Observation): Promise<void> {
    const { clock, maxAgeMs } = this.#options;
    if (clock.monotonicMs() - this.#trimmedAtMs < TRIM_EVERY_MS) return;
    for (const kind of INCIDENT_KINDS) await trimIncidents(this.#store, kind, nowMs - maxAgeMs);
    this.#trimmedAtMs = clock.monotonicMs();
  }
}

function isCurrent(stored: Presence, { seenAtMs, log }: Presence, isIdleLog: boolean): boolean {
  const renewalMs = isIdleLog ? LOG_RENEWAL_MS : HEARTBEATS.history.renewalMs;
  return Math.abs(seenAtMs - stored.seenAtMs) < renewalMs && stored.log?.epoch === log?.epoch;
}
