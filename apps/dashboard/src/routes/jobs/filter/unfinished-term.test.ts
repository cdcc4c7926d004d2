import { expect, it } from 'vitest';
import { splitUnfinished } from './unfinished-term.js';

const known = { queues: ['webhooks'] };

it.each([
  ['queue:', '', false],
  ['dead queue: ', 'dead', false],
  ['dead took:>', 'dead', false],
  ['payload.user.id:', '', false],
  ['dead queue:web', 'dead', true],
  ['state:de', '', true],
])('holds back the last term of %j', (text, finished, hasValue) => {
  expect(splitUnfinished(text, known)).toMatchObject({ finished, unfinished: { hasValue } });
});

it.each(['', 'queue:webhooks', 'queue:web ', 'queue:web dead', 'foo:bar', 'error:failed with status:', 'ada@'])(
  'applies all of %j',
  (text) => {
    expect(splitUnfinished(text, known)).toEqual({ finished: text.trim() });
  },
);
