import { expect, it } from 'vitest';
import { markersOf } from './event-markers.js';

it('shows no placeholders in the title of an alert', () => {
  const alert = { text: 'No part<number> in <html> (step "item-<id>-<id>")', firedAtMs: 0 };
  expect(markersOf([{ kind: 'alert', atMs: 0, alert }])[0]?.title).toBe('Alert: No part… in <html> (step "item-…-…")');
});
