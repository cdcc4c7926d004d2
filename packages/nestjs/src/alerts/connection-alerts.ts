import type { JobDetail } from '@holdfast/contract';
import { PassLoop } from '@holdfast/core/internal';
import { type AlertMonitor, Operator } from '@holdfast/core/internal/operator';
import type { DiscoveryService } from '@nestjs/core';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin/admin-options.js';
import type { Connection } from '../connection/connection.js';
import { DEFAULT_CONNECTION } from '../holdfast.tokens.js';
import type { AlertOptions } from '../holdfast-options.js';
import { startHeartbeat } from './heartbeat.js';
import { postToWebhook } from './webhook.js';

type RedactionOptions = Pick<HoldfastAdminOptions, 'redact' | 'redactPaths'>;

/** Sends the alerts of one connection. It starts after the boot, when the options of any dashboard are known. */
export class ConnectionAlerts {
  readonly start: () => void;
  #monitor: AlertMonitor | undefined;
  #heartbeat: PassLoop | undefined;

  constructor(connection: Connection, alerts: AlertOptions, discovery: DiscoveryService) {
    const { store } = connection;
    this.start = () => {
      if (alerts.webhook ?? alerts.notify) this.#monitor ??= startMonitor(connection, alerts, discovery);
      if (alerts.heartbeatUrl) this.#heartbeat ??= startHeartbeat(store, alerts.heartbeatUrl);
    };
  }

  async stop(): Promise<void> {
    this.#heartbeat?.stop();
    await this.#monitor?.stop();
  }
}

function startMonitor(connection: Connection, alerts: AlertOptions, discovery: DiscoveryService): AlertMonitor {
  const { name, store, logger } = connection;
  const { webhook, label = name === DEFAULT_CONNECTION ? 'Holdfast' : `Holdfast ${name}` } = alerts;
  const dashboards = discovery
    .getProviders()
    .filter(({ token }) => token === ADMIN_OPTIONS)
    .map(({ instance }): RedactionOptions => instance);
  const operator = new Operator({
    store,
    redaction: combined([...new Set(dashboards), alerts]),
    thresholds: alerts.thresholds,
    warn: (message) => logger.warn(message),
  });
  return operator.alerts.monitor({
    label,
    dashboardUrl: alerts.dashboardUrl,
    deliver: (message, signal, notification) =>
      webhook === undefined ? alerts.notify?.(notification) : postToWebhook(webhook, message, signal),
  });
}

/** Hides what any of the options hide. Messages leave the application, so the default rules always apply. */
function combined(all: readonly RedactionOptions[]): RedactionOptions {
  const redactPaths = all.flatMap((options) => options.redactPaths ?? []);
  const functions = all.flatMap((options) => options.redact?.bind(options) ?? []);
  if (functions.length === 0) return { redactPaths };
  return { redactPaths, redact: (job: JobDetail) => functions.reduce((redacted, redact) => redact(redacted), job) };
}
