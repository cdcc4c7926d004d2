import { expect, it } from 'vitest';
import { didYouMean, nearMiss } from './near-miss.js';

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

it.each([
  ['bu\u0308ro', 'büro', 'their Unicode form: "u\\u0308" instead of "\\u00fc"'],
  ['web\u200bhooks', 'webhooks', 'a space or an invisible character: "\\u200b" instead of ""'],
  ['send\u00a0mail', 'send mail', 'a space or an invisible character: "\\u00a0" instead of " "'],
  ['sms ', 'sms', 'a space or an invisible character: " " instead of ""'],
  ['w\u0435bhooks', 'webhooks', 'characters that can look alike: "\\u0435" instead of "e"'],
  ['send\u2011mail', 'send-mail', 'characters that can look alike: "\\u2011" instead of "-"'],
])('shows how %j differs from a suggestion that looks the same', (typed, similar, difference) => {
  expect(didYouMean(typed, similar)).toBe(`Did you mean "${similar}"? The names differ in ${difference}.`);
});

it.each([
  ['Webhooks', 'webhooks'],
  ['buro', 'büro'],
  ['send mail', 'send-mail'],
  ['письмо', 'письма'],
])('does not explain the visible difference between %j and %j', (typed, similar) => {
  expect(didYouMean(typed, similar)).toBe(`Did you mean "${similar}"?`);
});
