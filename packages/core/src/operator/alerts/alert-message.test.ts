import { expect, it } from 'vitest';
import { escapeForSlack } from './alert-message.js';

it.each([
  ['<!channel> & <@U1>', '&lt;!channel&gt; &amp; &lt;[@]U1&gt;'],
  ['@here in #general', '[@]here in [#]general'],
  ['<https://example.com|Log in>', '&lt;https[:]//example[.]com|Log in&gt;'],
  ['www.example.com/a пример.рф example。com', 'www[.]example[.]com/a пример[.]рф example[。]com'],
  ['example.\u200bcom', 'example[.]com'],
  ['mailto:a@example.com 192.0.2.1', 'mailto[:]a[@]example[.]com 192[.]0[.]2.1'],
  ['[Log in](/login)', '[Log in][(]/login)'],
  ['one\nCleared: two', 'one Cleared: two'],
  ['It took 1.5 s. Error: none.', 'It took 1.5 s. Error: none.'],
])('escapes %j', (text, escaped) => {
  expect(escapeForSlack(text)).toBe(escaped);
});
