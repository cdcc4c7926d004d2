import { expect, it } from 'vitest';
import { logLine, logStack } from './log-text.js';

it('escapes what could end a line, control a terminal or disguise text', () => {
  expect(logLine('a\n\r\u001b[2J\u009b\u202e\u2028\ud800\u{e0041}')).toBe(
    'a\\u000a\\u000d\\u001b[2J\\u009b\\u202e\\u2028\\ud800\\udb40\\udc41',
  );
});

it('keeps the text of any language', () => {
  const text = 'Grüße 注文 می\u200cخواهم 👩\u200d💻';
  expect(logLine(text)).toBe(text);
});

it('keeps an ordinary stack', () => {
  const stack = 'Error: a\n    at f (a.js:1:1)\ncaused by Error: b\n    at g (b.js:1:1)\nwith code E1';
  expect(logStack(stack)).toBe(stack);
});

it('lets no message in a stack look like an entry of the log', () => {
  expect(logStack('Error: a\u001b\n[Nest] forged\n    at f (a.js:1:1)')).toBe(
    'Error: a\\u001b\n  [Nest] forged\n    at f (a.js:1:1)',
  );
});
