import type { Alert } from '@holdfast/contract';
import { formatAge, formatDateTime } from '../../format/time.js';

const HOUR_MS = 3_600_000;

export const alertsText = {
  title: 'Alerts',
  problems: 'Problems',
  notices: 'Notices, which send no alert',
  history: 'Alerts of the last 30 days',
  loading: 'Loading alerts',
  empty: 'No alert has fired.',
  more: 'Older alerts are not shown.',
  notConfigured: 'No process sends alerts',
  setUp: 'Add alerts: { webhook: url } to HoldfastModule.forRoot() to be notified of problems.',
  undelivered: 'A message could not be delivered, and is being retried',
  test: 'Send a test',
  testing: 'Sending…',
  testSent: 'The test message was delivered',
  testFailed: 'The test message was not delivered',
  critical: 'Critical',
  warning: 'Warning',
  cleared: 'Cleared',
  period: ({ beganAtMs, firedAtMs, clearedAtMs }: Alert) => {
    const began = beganAtMs === undefined ? '' : `Failures began ${formatDateTime(beganAtMs)} · `;
    const cleared = clearedAtMs === undefined ? '' : `, and cleared after ${formatAge(clearedAtMs - firedAtMs)}`;
    return `${began}Fired ${formatDateTime(firedAtMs)}${cleared}`;
  },
  silence: 'Silence',
  silenceAll: 'Silence all',
  silencedScope: (key: string) =>
    `${key === '*' ? 'All alerts' : `The alerts of ${key.slice('queue:'.length)}`} are silenced`,
  silencedBy: (actor: string, untilMs: number) => `By ${actor}, until ${formatDateTime(untilMs)}.`,
  silenced: (actor: string, untilMs: number) => ` · Silenced by ${actor} until ${formatDateTime(untilMs)}`,
  endSilence: 'End silence',
  durations: [
    { label: 'For an hour', durationMs: HOUR_MS },
    { label: 'For 8 hours', durationMs: 8 * HOUR_MS },
    { label: 'For a day', durationMs: 24 * HOUR_MS },
    { label: 'For a week', durationMs: 7 * 24 * HOUR_MS },
  ],
} as const;
