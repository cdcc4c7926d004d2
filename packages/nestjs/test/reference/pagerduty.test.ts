import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';

const page = readFileSync(new URL('../../../../docs/operations/alerts.md', import.meta.url), 'utf8');
const source = page.match(/async function toPagerDuty.*?\n}/s)[0].replace(': AlertNotification', '');
const ALERT = { id: 'alert', plainText: 'Jobs fail.', severity: 'critical' };

it.each([
  ['a test', [], { dedup_key: 'message', event_action: 'trigger', payload: { summary: 'Hello', severity: 'warning' } }],
  ['an alert', [ALERT], { dedup_key: 'alert', event_action: 'trigger', payload: { severity: 'critical' } }],
  ['its end', [{ ...ALERT, clearedAtMs: 1 }], { dedup_key: 'alert', event_action: 'resolve' }],
])("the manual's function sends %s to PagerDuty", async (_, alerts, event) => {
  const post = vi.fn();
  await new Function('post', `return ${source}`)(post)({ id: 'message', plainText: 'Hello', alerts });
  expect(post.mock.calls.map(([, body]) => body)).toMatchObject([event]);
});
