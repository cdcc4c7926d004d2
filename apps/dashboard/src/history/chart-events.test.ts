import type { HistoryEvent } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { concernsChart } from './chart-events.js';

const alert = (kind: string, queue?: string) => ({ kind: 'alert', alert: { kind, queue } });
const action = (act: string, target: object) => ({ kind: 'action', action: { act, target } });

it.each([
  [alert('failureRate', 'webhooks'), 'all'],
  [alert('failureRate', 'mail'), 'all mail'],
  [alert('stalledCoordinator'), 'all'],
  [alert('slowSync'), 'storage'],
  [alert('lowDisk'), 'storage'],
  [alert('silentWorker'), 'leases'],
  [alert('failingTask'), ''],
  [alert('storeNotOpen'), 'all mail storage leases'],
  [action('pause', { queue: 'mail' }), 'all mail'],
  [action('pause', { queue: 'webhooks' }), 'all'],
  [action('bulk transfer', { filter: { queue: 'webhooks' }, toQueue: 'mail' }), 'all mail'],
  [action('bulk redrive', { filter: { queue: 'webhooks' } }), 'all'],
  [action('bulk redrive', { filter: { state: 'dead' } }), 'all mail'],
  [action('cancel', { ids: ['k7vqm-1'] }), 'all'],
  [action('silenceAlert', { alert: '*' }), ''],
  [{ kind: 'diskFull' }, 'all mail storage'],
  [{ kind: 'started' }, 'all mail leases'],
  [{ kind: 'crashed' }, 'all mail leases'],
  [{ kind: 'crashed', downMs: 9_000 }, 'all mail storage leases'],
])('marks %j on the charts "%s"', (fields, expected) => {
  const event = fields as HistoryEvent;
  const charts = [
    concernsChart(event, 'jobs') && 'all',
    concernsChart(event, 'jobs', 'mail') && 'mail',
    concernsChart(event, 'storage') && 'storage',
    concernsChart(event, 'leases') && 'leases',
  ];
  expect(charts.filter(Boolean).join(' ')).toBe(expected);
});
