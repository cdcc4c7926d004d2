import { expect, it } from 'vitest';
import { receivedValue } from './described-value.js';
import { checkedEvents } from './rules/event-buffer.js';
import { checkedClone } from './rules/validation/actions.js';
import { checkBoolean } from './rules/validation/calls.js';
import { checkedExtras } from './rules/validation/jobs.js';
import { checkedNote } from './rules/validation/notes.js';
import { checkOptions } from './rules/validation/options.js';
import { checkResult } from './rules/validation/settling.js';
import { optionOf, optionsOf } from './rules/validation/subject.js';

it.each<[unknown, string]>([
  ['5', "'5'"],
  [5n, '5n'],
  ['it\'s "a"\n', String.raw`'it\'s "a"\n'`],
  ['x'.repeat(1000), `'${'x'.repeat(80)}…'`],
  [['a', 1, { token: 't' }, ['b']], "['a', 1, {…}, […]]"],
  [new Array(1000).fill(0), '[0, 0, 0, 0, 0, … 995 more]'],
  [{ host: 'db', password: 'secret' }, 'an object with the keys host, password'],
  [Object.create(null), 'an empty object'],
  [Promise.resolve(), 'an instance of Promise'],
  ['postgres://app:se/c@ret@db/jobs', "'postgres://***@db/jobs'"],
  ['host=db password=secret', "'host=db password=***'"],
])('describes a received value (%#)', (value, description) => {
  expect(receivedValue(value)).toBe(description);
});

it.each([
  [
    "add(): wait must be a boolean, but received 'no'.",
    'wait of the options of add',
    () => checkBoolean(optionOf(optionsOf('add'), 'wait'), 'no'),
  ],
  [
    'add(): option requestID is unknown (did you mean requestId?). The valid options are: requestId, from.',
    'An option name in the options of add',
    () => checkOptions(optionsOf('add'), { requestID: 'r' }, ['requestId', 'from']),
  ],
  ['events.kinds[1] must be ', 'events.kinds', () => checkedEvents({ kinds: ['completed', 'done' as never] })],
])('reports "%s" with the stable argument "%s"', (message, argument, check) => {
  expect(check).toThrow(expect.objectContaining({ argument, message: expect.stringContaining(message) }));
});

it.each(['secret\ud83d', ['secret']] as never[])('does not quote the data of a job (%#)', (data) => {
  for (const check of [
    () => checkResult(0, { result: data }),
    () => checkedClone('a-1', { actor: 'olga' }, data),
    () => checkedNote(0, { id: 'a-1', token: 't', progress: data }),
    () => checkedExtras({ headers: data }, 0),
    () => checkedExtras({ headers: { authorization: data } }, 0),
  ]) {
    expect(check).toThrow(/^(?!.*secret).*but received/);
  }
});
