import { expect, it } from 'vitest';
import { bodyOf, newBody } from './record-body.js';
import { decodeUsage, encodeUsage, type UsageItem, usageBodyBytes } from './usage-record.js';

it.each(['tenant', 'x'.repeat(255), 'Zürich', '東京', 'team 🚀'])('keeps the starts of the group %s', (group) => {
  const items: UsageItem[] = [
    { scope: { kind: 'group', queue: 'sync', group }, change: 'start', atMs: 1000, cost: 2, perMs: 500 },
    { scope: { kind: 'limiter', limiter: 'crm', group }, change: 'state', heldUntilMs: 0, starts: [1000, 2] },
    { scope: { kind: 'queue', queue: 'sync' }, change: 'hold', heldUntilMs: 3000 },
    { scope: { kind: 'queue', queue: 'sync' }, change: 'hold', heldUntilMs: 3000, heldAtMs: 2000 },
    { scope: { kind: 'queue', queue: 'sync' }, change: 'state', heldUntilMs: 3000, heldAtMs: 2000, starts: [1000, 2] },
  ];
  const bytes = newBody(usageBodyBytes(items), (body) => encodeUsage(body, items));
  expect(decodeUsage(bodyOf(bytes)).items).toEqual(items);
});
