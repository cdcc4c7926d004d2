import type { AlertThresholds } from '@holdfast/contract';
import { checkOptions, invalidArgument, type OptionRule, optionOf } from '@holdfast/contract/internal';
import { checkRedactPaths } from '@holdfast/core/internal';
import type { AlertOptions } from '../holdfast-options.js';
import { CHECKED_ELSEWHERE, FUNCTION, ROOT_OPTIONS, STRINGS, TEXT } from '../option-rules.js';

const OPTIONS: Record<keyof AlertOptions, OptionRule> = {
  webhook: CHECKED_ELSEWHERE,
  notify: CHECKED_ELSEWHERE,
  label: TEXT,
  dashboardUrl: CHECKED_ELSEWHERE,
  heartbeatUrl: CHECKED_ELSEWHERE,
  thresholds: CHECKED_ELSEWHERE,
  redact: FUNCTION,
  redactPaths: STRINGS,
};

const atLeast = (min: number): OptionRule => ({
  allowed: `a number of at least ${min}`,
  accepts: (value) => typeof value === 'number' && value >= min,
});

const QUEUE_THRESHOLDS = {
  failureRate: {
    allowed: 'a number from 0 to 1, or Infinity',
    accepts: (value: unknown) => value === Infinity || (typeof value === 'number' && value >= 0 && value <= 1),
  },
  minFailures: atLeast(1),
  backlogMs: atLeast(1000),
  idleMs: atLeast(60_000),
  runningMs: atLeast(1000),
  snoozingMs: atLeast(60_000),
  pausedMs: atLeast(0),
  scheduleFailures: atLeast(1),
  leaseExpiries: atLeast(1),
};

const THRESHOLDS: Record<keyof AlertThresholds, OptionRule> = {
  ...QUEUE_THRESHOLDS,
  syncMs: atLeast(1),
  diskFreeBytes: atLeast(0),
  queues: {
    allowed: 'an object with thresholds by queue name',
    accepts: (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
  },
};

/** No error quotes a value that may be the webhook's URL. @throws InvalidArgumentError */
export function checkAlertOptions(alerts: AlertOptions | undefined): void {
  if (alerts === undefined) return;
  if (typeof alerts !== 'object' || alerts === null || Array.isArray(alerts) || alerts instanceof URL) {
    throw invalid('alerts', 'must be an object, such as { webhook: url }');
  }
  checkOptions(optionOf(ROOT_OPTIONS, 'alerts'), alerts, OPTIONS);
  checkRedactPaths(optionOf(ROOT_OPTIONS, 'alerts.redactPaths'), alerts.redactPaths);
  const { webhook, notify, thresholds = {} } = alerts;
  checkOptions(optionOf(ROOT_OPTIONS, 'alerts.thresholds'), thresholds, THRESHOLDS);
  for (const [queue, own] of Object.entries(thresholds.queues ?? {})) {
    checkOptions(optionOf(ROOT_OPTIONS, `alerts.thresholds.queues.${queue}`), own, QUEUE_THRESHOLDS);
  }
  if (notify !== undefined) {
    if (typeof notify !== 'function') throw invalid('alerts.notify', 'must be a function');
    if (webhook !== undefined) throw invalid('alerts', 'must have either webhook or notify, but has both');
  } else if ('webhook' in alerts) {
    checkUrl('alerts.webhook', webhook);
  }
  if ('heartbeatUrl' in alerts) checkUrl('alerts.heartbeatUrl', alerts.heartbeatUrl);
  if (alerts.dashboardUrl !== undefined) checkUrl('alerts.dashboardUrl', alerts.dashboardUrl);
}

function checkUrl(option: string, url: unknown): void {
  if (url === undefined || url === '') {
    const hint = 'Is its environment variable set? If you do not need it, omit the option.';
    throw invalid(option, `is ${url === '' ? 'empty' : 'undefined'}`, hint);
  }
  if (typeof url !== 'string' || !URL.canParse(url) || !/^https?:$/.test(new URL(url).protocol)) {
    throw invalid(option, 'must be a string with an http or https URL');
  }
}

function invalid(option: string, problem: string, hint?: string): Error {
  return invalidArgument(optionOf(ROOT_OPTIONS, option), problem, hint);
}
