import { expect, it } from 'vitest';
import { parseStack } from './stack-frames.js';

it.each([
  ['Mailer.send (/srv/app/dist/mail/mailer.js:88:15)', 'Mailer.send', 'mail/mailer.js:88', true],
  ['async file:///srv/app/src/main.ts?v=2:3:1', '', 'src/main.ts:3', true],
  ['new Mailer (C:\\Program Files (x86)\\shop\\mailer.js:7:2)', 'new Mailer', 'shop/mailer.js:7', true],
  ['send (/srv/packages/core/dist/mailer.js:1:1)', 'send', 'dist/mailer.js:1', true],
  ['Client.query (/srv/app/node_modules/pg/lib/client.js:5:9)', 'Client.query', 'lib/client.js:5', false],
  ['listOnTimeout (node:internal/timers:581:17)', 'listOnTimeout', 'node:internal/timers:581', false],
  ['Array.map (<anonymous>)', 'Array.map', '<anonymous>', false],
  ['async Promise.all (index 0)', 'Promise.all', 'index 0', false],
])('parses the frame %s', (frame, called, place, isOwn) => {
  expect(parseStack(`Error: no\n    at ${frame}`).sections).toMatchObject([{ frames: [{ called, place, isOwn }] }]);
});

it('separates causes and appended notes from the frames, and leaves out the message', () => {
  const stack = [
    'Error: The mail was rejected.',
    'This line belongs to the message.',
    '    at send (/srv/mail/send.js:1:1)',
    'status 503',
    'caused by TypeError: fetch failed',
    '    at post (/srv/mail/post.js:2:1)',
  ];
  expect(parseStack(stack.join('\r\n'))).toMatchObject({
    sections: [{ frames: [{ called: 'send' }] }, { cause: 'TypeError: fetch failed', frames: [{ called: 'post' }] }],
    notes: ['status 503'],
  });
});
