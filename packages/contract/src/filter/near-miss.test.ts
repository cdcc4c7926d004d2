import { expect, it } from 'vitest';
import { nearMiss } from './near-miss.js';

const KNOWN = ['webhooks', 'send-mail', 'shard-1', 'queue-a', 'sms', 'büro'];

it.each([
  ['Webhooks', 'webhooks'],
  ['webhooks ', 'webhooks'],
  ['web\u200bhooks', 'webhooks'],
  ['webhook', 'webhooks'],
  ['wehbooks', 'webhooks'],
  ['webhoocks', 'webhooks'],
  ['send_mail', 'send-mail'],
  ['SMS', 'sms'],
  ['bu\u0308ro', 'büro'],
])('treats %j as a misspelling of %j', (name, meant) => {
  expect(nearMiss(name, KNOWN)).toBe(meant);
});

it.each(['webhooks', 'reports', 'shard-2', 'webhooks2', 'queue-b', 'mms', '---'])('accepts %j', (name) => {
  expect(nearMiss(name, KNOWN)).toBeUndefined();
});
