import { randomUUID } from 'node:crypto';
import type { AttentionItem, Clock, JobStore } from '@holdfast/contract';
import { backgroundTasksOf, cutText, HEARTBEATS } from '@holdfast/contract/internal';
import { toJobError } from '../../errors/job-error.js';
import { endsWithin } from '../../runtime/delays.js';
import { idleFor, PassLoop, type PassResult, periodicPass } from '../../runtime/pass-loop.js';
import { adoptPublishedRedaction } from '../redaction/published-redaction.js';
import type { Redaction } from '../redaction/redaction.js';
import { alertKey, EARLY_SUFFIX, queueOf, type Warning } from '../warnings/finding.js';
import type { Warnings } from '../warnings/warnings.js';
import { AlertSender, type Deliver } from './alert-sender.js';
import { announce, type MonitorRecord, type StoredAlert } from './alert-state.js';
import { ALERTS_NAMESPACE, type Draft, MemoryAlerts, StoredAlerts } from './alert-storage.js';
import { applyObservation, type Condition, covers, type Observation } from './apply-observation.js';
import { endOrphanedAlerts, readQuickRestarts, register, STORE_ALERT } from './store-alert.js';

const CHECK_MS = 15_000;
/** The result of a slower check is discarded. After a freeze, it could fire an alert that has cleared since. */
const CHECK_MS_MAX = 25_000;
/** Outages are measured in probes instead of time, so that a pause of this process does not count as one. */
const PROBE_MS = 5000;
/** Outlasts a takeover or a reconnection. */
const UNHEALTHY_PROBES_MIN = 4;
const UNCHECKED_PROBES_MIN = 10;
const STOP_WAIT_MS = 2000;
const TEXT_BYTES_MAX = 500;
const DELIVERY_TASK = 'alert delivery';
const CHECK_TASK = 'alert checks';

export interface MonitorOptions {
  readonly store: JobStore;
  readonly warnings: Pick<Warnings, 'check'>;
  readonly redaction: Redaction;
  readonly processName: string;
  readonly deliver: Deliver;
  readonly label: string;
  readonly dashboardUrl?: string | undefined;
  readonly clock: Clock;
}

/**
 * Turns warnings into alerts. One loop checks the warnings against the state that all processes share. A second loop
 * never waits for the store, and reports from memory when the store is unhealthy or the first loop makes no progress.
 */
export class AlertMonitor {
  readonly #options: MonitorOptions;
  readonly #stored: StoredAlerts;
  readonly #memory: MemoryAlerts;
  readonly #checks: PassLoop;
  readonly #probes: PassLoop;
  #nextCheckMs = Number.NEGATIVE_INFINITY;
  #unhealthyProbes = 0;
  #uncheckedProbes = 0;
  #checkError: unknown;
  /** The latest warning about slow syncs. It is kept in memory, because a slow disk may fail to store its alert. */
  #slowSyncText: string | undefined;
  /** By key: since when this process has observed each current warning, on the monotonic clock. */
  #observedSinceMs = new Map<string, number>();
  /** The id of the current or next alert about the store. */
  #storeAlertId: string = randomUUID();

  /** Starts immediately. The pauses between checks do not keep the process alive. */
  constructor(options: MonitorOptions) {
    this.#options = options;
    this.#stored = new StoredAlerts(options.store);
    this.#memory = new MemoryAlerts(options.clock);
    const [stored, memory] = [this.#sender(this.#stored), this.#sender(this.#memory)];
    // A change may be a test alert that an operator has requested through any process.
    const namespaces = [ALERTS_NAMESPACE];
    const checkPass = { task: CHECK_TASK, namespaces, retryMs: CHECK_MS, run: () => this.#checkAndSend(stored) };
    const probePass = periodicPass('store probes', PROBE_MS, () => this.#probeAndSend(memory));
    this.#checks = new PassLoop(checkPass, options);
    this.#probes = new PassLoop(probePass, options);
    void this.#checks.start();
    void this.#probes.start();
  }

  /** Waits briefly for a delivery in progress, which would otherwise be repeated after the restart. */
  async stop(): Promise<void> {
    const closed = Promise.all([this.#checks.close(), this.#probes.close()]).then(() => this.#storeRecord(true));
    await endsWithin(this.#options.clock, STOP_WAIT_MS, closed);
  }

  /** Uses the reserve of a full store. If that fails too, a later monitor treats the alert as possibly firing. */
  async #storeRecord(isStopping: boolean): Promise<void> {
    const record = this.#record;
    const storage = new StoredAlerts(this.#options.store, { essential: true });
    const change = ({ state, nowMs }: Draft): void => {
      const others = (state.monitors ?? []).filter(({ alertId }) => alertId !== record.alertId);
      state.monitors = record.alert ? [...others, { ...record, ...(isStopping && { doubtedAtMs: nowMs }) }] : others;
    };
    await storage.update(change).catch(() => {});
  }

  get #record(): MonitorRecord {
    const alert = this.#memory.state.firing.find(({ isAnnounced }) => isAnnounced)?.alert;
    return { alertId: this.#storeAlertId, process: this.#options.processName, ...(alert && { alert }) };
  }

  async #checkAndSend(sender: AlertSender): Promise<PassResult> {
    const { clock } = this.#options;
    const isDue = clock.monotonicMs() >= this.#nextCheckMs;
    try {
      if (isDue) {
        this.#nextCheckMs = clock.monotonicMs() + CHECK_MS;
        await this.#check();
      }
      if (!this.#checks.isStopped) await sender.sendDue();
      if (isDue) {
        this.#uncheckedProbes = 0;
        this.#checkError = undefined;
      }
    } catch (error) {
      this.#checkError = error;
    }
    // Only a check that succeeds counts as a recovery.
    if (this.#checkError !== undefined) throw this.#checkError;
    return idleFor(this.#nextCheckMs - clock.monotonicMs());
  }

  async #check(): Promise<void> {
    const { store, clock } = this.#options;
    const startMs = clock.monotonicMs();
    const before = (await this.#stored.read()).state;
    await adoptPublishedRedaction(store, this.#options.redaction);
    const observation = await this.#observe(before.firing.map(({ alert }) => alert));
    const quickRestarts = await readQuickRestarts(store, before);
    const { outages, undelivered } = this.#endedOutages();
    const needsTrim = await this.#stored.update(({ state, nowMs, cleared }) => {
      this.#memory.state.silences = state.silences;
      if (clock.monotonicMs() - startMs > CHECK_MS_MAX) {
        throw new Error(`Reading the warnings took more than ${CHECK_MS_MAX / 1000} seconds.`);
      }
      cleared.push(...outages, ...applyObservation(state, observation, nowMs));
      register(state, this.#record, outages, nowMs);
      for (const outage of undelivered) announce(state, outage);
      if (store.health().status === 'open') cleared.push(...endOrphanedAlerts(state, quickRestarts, nowMs));
      if (Math.abs(nowMs - (state.heartbeatAtMs ?? 0)) >= HEARTBEATS.alerts.renewalMs) state.heartbeatAtMs = nowMs;
      return cleared.length > 0 || state.heartbeatAtMs === nowMs;
    });
    this.#memory.cleared.splice(0, outages.length);
    if (needsTrim) await this.#stored.trim();
  }

  /**
   * Storing an outage deletes the record from which another process would send its end. So it waits for the delivery of
   * that end, and if the delivery fails, the end is stored too.
   */
  #endedOutages(): Record<'outages' | 'undelivered', StoredAlert[]> {
    const { cleared, state } = this.#memory;
    const pending = [...state.unsent, ...(state.outgoing?.message.alerts ?? [])];
    const undelivered = cleared.filter((outage) => pending.some(({ id }) => id === outage.id));
    const isSending = undelivered.length > 0 && state.outgoing?.error === undefined;
    return isSending ? { outages: [], undelivered: [] } : { outages: [...cleared], undelivered };
  }

  async #observe(open: readonly StoredAlert[]): Promise<Observation> {
    const { warnings, hasRecovered, levels } = await this.#options.warnings.check(open);
    const nowMs = this.#options.clock.monotonicMs();
    this.#slowSyncText = warnings.find(({ kind }) => kind === 'slowSync')?.text;
    const earlier = this.#observedSinceMs;
    this.#observedSinceMs = new Map(warnings.map(({ id }) => [id, earlier.get(id) ?? nowMs]));
    const conditions: Condition[] = [];
    const unverified: Condition[] = [];
    for (const warning of warnings) {
      const condition = conditionOf(warning);
      if (condition === undefined) continue;
      const storable = this.#storable(condition);
      const isConfirmed = nowMs - (earlier.get(warning.id) ?? nowMs) >= (warning.alert?.confirmMs ?? 0);
      if (warning.isUnverified) unverified.push(storable);
      else if (isConfirmed || open.some((alert) => covers(alert, storable))) conditions.push(storable);
    }
    const unrecovered: string[] = [];
    for (const alert of open.filter((each) => !conditions.some((condition) => covers(each, condition)))) {
      const persists =
        unverified.some((condition) => covers(alert, condition)) ||
        warnings.some((warning) => hasWorsened(alert, warning));
      if (persists || !(await hasRecovered(alert))) unrecovered.push(alert.key);
    }
    return { conditions, unrecovered, levels };
  }

  async #probeAndSend(sender: AlertSender): Promise<void> {
    const text = this.#probe();
    const conditions = text === undefined ? [] : [this.#storable({ ...STORE_ALERT, id: this.#storeAlertId, text })];
    const wasFiring = this.#record.alert !== undefined;
    await this.#memory.update(({ state, nowMs, cleared }) => {
      cleared.push(...applyObservation(state, { conditions }, nowMs));
      if (cleared.some(({ id }) => id === this.#storeAlertId)) this.#storeAlertId = randomUUID();
    });
    if (!wasFiring && this.#record.alert && this.#options.store.health().status === 'full')
      void this.#storeRecord(false);
    await sender.sendDue();
  }

  /** @returns what is wrong with the store, if anything */
  #probe(): string | undefined {
    const { store, processName } = this.#options;
    const { status, detail = '' } = store.health();
    const subject = `The job store of process ${processName}`;
    this.#unhealthyProbes = status === 'open' ? 0 : this.#unhealthyProbes + 1;
    this.#uncheckedProbes++;
    if (status === 'full') return `${subject} is full. ${detail}`;
    if (this.#unhealthyProbes >= UNHEALTHY_PROBES_MIN) return `${subject} is unavailable. ${detail}`;
    if (this.#uncheckedProbes < UNCHECKED_PROBES_MIN) return undefined;
    if (this.#slowSyncText !== undefined) return `${subject} is too slow to record alerts. ${this.#slowSyncText}`;
    if (this.#checkError === undefined) return `${subject} is not responding.`;
    return `${subject} cannot be checked for alerts. ${this.#describeError(this.#checkError)}`;
  }

  #storable({ key, text, ...rest }: Condition): Condition {
    return {
      key: alertKey(rest.kind, key),
      ...rest,
      text: this.#safeText(text),
      ...(rest.step && { step: this.#safeText(rest.step) }),
      ...(this.#options.redaction.hasOwnFunction && { customRedaction: true }),
      ...(!this.#options.redaction.hasPaths && (rest.queue ?? rest.evidence) && { lacksPaths: true }),
    };
  }

  #safeText(text: string): string {
    const redacted = this.#options.redaction.text(text);
    return cutText(redacted.replace(/[\s\p{Cc}]+/gu, ' ').trim(), TEXT_BYTES_MAX);
  }

  #describeError(error: unknown): string {
    return this.#safeText(toJobError(error).message);
  }

  #sender(storage: StoredAlerts | MemoryAlerts): AlertSender {
    const describeError = (error: unknown) => this.#describeError(error);
    const task = backgroundTasksOf(this.#options.store).create(DELIVERY_TASK, { reportsOutages: true });
    return new AlertSender(storage, task, { ...this.#options, describeError });
  }
}

function conditionOf(warning: Warning): Condition | undefined {
  const { id: key, kind, tone, severity, path, jobName, step, beganAtMs } = warning;
  if (severity === undefined || isReportedOtherwise(warning)) return undefined;
  const { queue = queueOf(warning), text = warning.text, confirmMs: _confirmMs, ...policy } = warning.alert ?? {};
  const names = { ...(queue && { queue }), ...(jobName && { jobName }), ...(step && { step }) };
  return { key, kind, tone, severity, text, path, ...names, ...(beganAtMs !== undefined && { beganAtMs }), ...policy };
}

/** A warning must not be reported as over because a critical state of the same jobs has replaced it. */
function hasWorsened({ severity, queue, jobName, incident }: StoredAlert, warning: Warning): boolean {
  if (severity === 'critical' || warning.severity !== 'critical' || queueOf(warning) !== queue) return false;
  if (incident === warning.alert?.incident + EARLY_SUFFIX) return true;
  return jobName !== undefined && (warning.jobName ?? jobName) === jobName;
}

/** The probes report the store and the checks. An alert about failing delivery would arrive only once it is over. */
function isReportedOtherwise(item: AttentionItem): boolean {
  if (item.kind === 'failingTask') return [DELIVERY_TASK, CHECK_TASK].includes(item.failure.task);
  return item.kind === 'storeNotOpen';
}
