import { randomUUID } from 'node:crypto';
import type { Alert, AlertsResponse, Clock, JobStore, SilenceAlertBody } from '@holdfast/contract';
import { HEARTBEATS, isAlive, maskAddresses } from '@holdfast/contract/internal';
import { Alarm } from '../../runtime/alarm.js';
import { monitoringView } from '../../runtime/monitoring-view.js';
import type { ActingPerson } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { rejectUnseenSilence } from '../checks/unseen-changes.js';
import { OperatorError } from '../operator-error.js';
import type { Redaction } from '../redaction/redaction.js';
import type { FiringAlert } from '../warnings/problem-list.js';
import type { Warnings } from '../warnings/warnings.js';
import { AlertMonitor, type MonitorOptions } from './alert-monitor.js';
import {
  ALERTS_MAX,
  type AlertState,
  type Firing,
  publicAlert,
  type StoredAlert,
  type TestOutcome,
} from './alert-state.js';
import { StoredAlerts } from './alert-storage.js';
import { problemOf, publicSilence, silencesProblem } from './silences.js';
import { STORE_ALERT } from './store-alert.js';

/** Outlasts the interval between checks, in case the notification of the request is lost, and then a delivery. */
const TEST_WAIT_MS = 25_000;
const TEST_POLL_MS = 200;
const NO_SENDER = 'No running process sends alerts. Set alerts.webhook or alerts.notify in HoldfastModule.forRoot().';
const HIDDEN_TEXT = 'The details are hidden because the process that raised this alert has no';

interface AlertsQuery {
  readonly fromMs?: number | undefined;
  readonly toMs?: number | undefined;
  /** Omits the alerts about other queues. */
  readonly queue?: string | undefined;
  /** Omits the alerts that have cleared. */
  readonly firing?: boolean;
  readonly limit: number;
}

type AlertsParts = Pick<MonitorOptions, 'redaction' | 'processName' | 'clock'> & {
  readonly warnings: Pick<Warnings, 'check' | 'withSummaries'>;
  readonly activity: ActivityLog;
};

/** Lists, silences and tests alerts through the store, so this process need not be one that sends them. */
export class Alerts {
  readonly #store: JobStore;
  readonly #parts: AlertsParts;

  constructor(store: JobStore, parts: AlertsParts) {
    this.#store = store;
    this.#parts = parts;
  }

  /** Makes this process send alerts. Stop the monitor before the store is closed. */
  monitor(
    options: Pick<MonitorOptions, 'deliver' | 'label' | 'dashboardUrl'> & { readonly clock?: Clock },
  ): AlertMonitor {
    const store = this.#store;
    return new AlertMonitor({ ...this.#parts, ...options, store });
  }

  async list(query: AlertsQuery): Promise<Omit<AlertsResponse, 'serverTimeMs'>> {
    const storage = new StoredAlerts(monitoringView(this.#store));
    const { state, nowMs } = await storage.read();
    const matching = allAlerts(state, query.firing ? [] : await storage.history()).filter((alert) =>
      matches(alert, query),
    );
    const page = await this.#parts.warnings.withSummaries(matching.slice(0, query.limit));
    const deliveryError = state.outgoing?.error;
    const silences = state.silences.filter(({ untilMs }) => untilMs > nowMs);
    const alerts = page.map((alert) => {
      const silence = silences.find((each) => silencesProblem(each, alert));
      return { ...shown(alert, this.#parts.redaction), ...(silence && { silence: publicSilence(silence) }) };
    });
    return {
      configured: hasSender(state, nowMs),
      alerts,
      more: matching.length > query.limit,
      silences: silences.map(publicSilence),
      ...(deliveryError !== undefined && { deliveryError }),
    };
  }

  /** The alerts that a running monitor keeps open, with their evidence. */
  async open(): Promise<FiringAlert[]> {
    const { state, nowMs } = await new StoredAlerts(monitoringView(this.#store)).read();
    if (!hasSender(state, nowMs)) return [];
    const all: Partial<Firing>[] = [...state.firing, ...(state.monitors ?? [])];
    return all.flatMap(({ alert, absentSinceMs }) =>
      alert ? { ...alert, ...shown(alert, this.#parts.redaction), isRecovering: absentSinceMs !== undefined } : [],
    );
  }

  /** @returns when the silence ends */
  async silence(
    key: string,
    durationMs: number,
    by: ActingPerson,
    expected?: SilenceAlertBody['expected'],
  ): Promise<number> {
    const { state } = await this.#storage.read();
    const queues = (await this.#store.queues()).map(({ name }) => ({ key: `queue:${name}` }));
    const alert = allAlerts(state, await this.#storage.history()).find((other) => other.key === key);
    const otherKeys = [STORE_ALERT, { key: '*' }, ...queues, ...state.silences];
    if (alert === undefined && !otherKeys.some((other) => other.key === key)) {
      throw new OperatorError(
        'INVALID_REQUEST',
        'key must be the key of an alert that GET alerts lists, "queue:" and the name of a queue, or "*".',
        'key',
      );
    }
    const run = () =>
      this.#storage.update(({ state, nowMs }) => {
        const silence = { key, untilMs: nowMs + durationMs, actor: by.actor, problem: alert && problemOf(alert) };
        const current = state.silences.find((other) => other.key === key);
        rejectUnseenSilence(current, expected, silence, nowMs);
        const others = state.silences.filter((other) => !(alert ? silencesProblem(other, alert) : other.key === key));
        state.silences = [...others, silence].filter(({ untilMs }) => untilMs > nowMs);
        if (state.silences.length <= ALERTS_MAX) return silence.untilMs;
        throw new OperatorError(
          'INVALID_REQUEST',
          `At most ${ALERTS_MAX} alerts can be silenced. End a silence first.`,
        );
      });
    return this.#parts.activity.record(by, durationMs === 0 ? 'unsilenceAlert' : 'silenceAlert', { alert: key }, run);
  }

  /** Has one of the processes that send alerts deliver a test message. Concurrent requests share one. */
  async test(by: ActingPerson): Promise<TestOutcome> {
    const storage = this.#storage;
    const run = async (): Promise<TestOutcome> => {
      const isRequested = await storage.update(({ state, nowMs }) => {
        if (!hasSender(state, nowMs)) return false;
        const isPending = state.test !== undefined && state.test.outcome === undefined && state.test.untilMs > nowMs;
        if (!isPending) state.test = { id: randomUUID(), untilMs: nowMs + TEST_WAIT_MS, isClaimed: false };
        return true;
      });
      return (isRequested ? await this.#testOutcome() : undefined) ?? { delivered: false, error: NO_SENDER };
    };
    // The error of a `notify` function may quote its URL, which is often a secret.
    return this.#parts.activity.record(by, 'testAlert', {}, run, ({ error }) =>
      error === undefined ? {} : { status: 'failed', error: maskAddresses(error) },
    );
  }

  async #testOutcome(): Promise<TestOutcome | undefined> {
    const alarm = new Alarm(this.#parts.clock, false);
    for (let waitedMs = 0; waitedMs < TEST_WAIT_MS; waitedMs += TEST_POLL_MS) {
      await alarm.sleep(TEST_POLL_MS);
      const outcome = (await this.#storage.read()).state.test?.outcome;
      if (outcome !== undefined) return outcome;
    }
    return undefined;
  }

  get #storage(): StoredAlerts {
    return new StoredAlerts(this.#store, { essential: true });
  }
}

function allAlerts({ firing, monitors = [] }: AlertState, history: readonly StoredAlert[]): StoredAlert[] {
  // An alert may have cleared since the state was read.
  const cleared = new Set(history.map(({ id }) => id));
  const current = [...firing, ...monitors].flatMap(({ alert }) => alert ?? []).filter(({ id }) => !cleared.has(id));
  current.sort((one, other) => Number(one.severity === 'critical') - Number(other.severity === 'critical'));
  return [...current.reverse(), ...history.toSorted((one, other) => other.firedAtMs - one.firedAtMs)];
}

function hasSender({ heartbeatAtMs }: AlertState, nowMs: number): boolean {
  return heartbeatAtMs !== undefined && isAlive(HEARTBEATS.alerts, heartbeatAtMs, nowMs);
}

function matches(alert: Alert, { fromMs = 0, toMs = Number.POSITIVE_INFINITY, queue }: AlertsQuery): boolean {
  if (queue !== undefined && alert.queue !== undefined && alert.queue !== queue) return false;
  return alert.firedAtMs <= toMs && (alert.clearedAtMs === undefined || alert.clearedAtMs >= fromMs);
}

/** These options need the job that a text came from, so they cannot be applied afterwards. */
function shown(stored: StoredAlert, redaction: Redaction): Alert {
  const alert = publicAlert(stored);
  if (redaction.needsWholeJob && !stored.customRedaction)
    return { ...alert, text: `${HIDDEN_TEXT} alerts.redact function.` };
  return redaction.hasPaths && stored.lacksPaths ? { ...alert, text: `${HIDDEN_TEXT} alerts.redactPaths.` } : alert;
}
