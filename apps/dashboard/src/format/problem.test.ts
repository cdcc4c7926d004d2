import { expect, it } from 'vitest';
import { isSameError, problemLine } from './problem.js';

const impact = '2 jobs died in mail';

it.each([
  ['No mailbox 7', `No mailbox 7 · ${impact} · SmtpError`],
  ['', `SmtpError · ${impact}`],
])('begins a problem with its error: "%s"', (message, line) => {
  expect(problemLine({ text: 'unused', summary: { error: { class: 'SmtpError', message }, impact } })).toBe(line);
});

it('never shows the placeholders of a pattern', () => {
  expect(problemLine({ text: '2 jobs died of No mailbox <number>', summary: { impact } })).toBe(impact);
  expect(problemLine({ text: 'It failed with No mailbox <address>' })).toBe('It failed with No mailbox …');
});

it.each([
  ['No order 7 of "Ada L" at /a', 'No order 8 of "Grace" at /b', true],
  ['fetch failed (ECONNREFUSED)', 'fetch failed', true],
  ['HTTP 404: failed', 'HTTP 503: failed', false],
  ['No order', 'No', false],
])('compares the errors "%s" and "%s"', (shown, message, isSame) => {
  expect(isSameError({ class: 'Error', message: shown }, { errorClass: 'Error', message })).toBe(isSame);
  expect(isSameError({ class: 'TypeError', message: shown }, { errorClass: 'Error', message })).toBe(false);
});
