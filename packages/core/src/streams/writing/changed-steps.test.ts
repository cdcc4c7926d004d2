import { randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { fail } from '../../../test/steps/step-fixture.js';
import { RETRIES, streamFixture } from '../../../test/streams/stream-fixture.js';

const ENCRYPTING = {
  encode: (value) => JSON.stringify([randomUUID(), value]),
  decode: (payload) => JSON.parse(String(payload))[1],
};

/**
 * Runs the first release of a handler, and then the next. In their texts, `A` is a step, `A:x` one that streams `x`,
 * `WAIT` and `REST` are sleeps, `!` fails the run, `a?` is streamed only by the first run, and `a#` with the number
 * of the run. Any other word is streamed.
 */
async function deploy(before: string, after: string, options = {}, third = after) {
  const f = streamFixture(async ({ step, stream }, run) => {
    for (const word of ([before, after][run - 1] ?? third).split(' ')) {
      const [name, value] = word.split(':');
      if (/^(WAIT|REST)/.test(word)) await step.sleep(word, 1000);
      else if (/^[A-Z]/.test(word)) await step.run(name, () => stream(value));
      else if (word === '!') fail();
      else if (run === 1 || !word.endsWith('?')) stream(word.replace('?', '').replace('#', String(run)));
    }
  }, options);
  const id = await f.start(RETRIES);
  const live = f.follow(id);
  await live.has(before.split(' ').filter((word) => /^[a-z.]|:/.test(word)).length);
  const late = await f.finish(id);
  expect(late).toMatchObject({ end: 'completed', incomplete: false, values: (await live.ended).values });
  return { values: late.values.join(' '), resets: live.resets };
}

describe.each([
  ['the default codec', {}],
  ['a codec that encrypts', { codec: ENCRYPTING }],
])('with %s, readers notice nothing of a deployment that', (_, options) => {
  it.each([
    ['adds a step', 'a A b WAIT', 'a A X b WAIT c REST', 'a b c'],
    ['adds a first step', 'a A b WAIT', 'X a A b WAIT', 'a b'],
    ['adds a step that streams, between two values', 'a b A WAIT', 'a X:x b A WAIT c', 'a b x c'],
    ['adds a sleep', 'a A b WAIT', 'a A REST b WAIT c', 'a b c'],
    ['adds a step after a value that only the first run wrote', 'a? A b WAIT', 'a? A X b WAIT', 'a b'],
    ['adds a step where the last run failed', 'a A b !', 'a A X b REST c REST2', 'a b c'],
    ['removes a step', 'a A b B c WAIT', 'a A b c WAIT d REST', 'a b c d'],
    ['removes the step after which the last run failed', 'a A B b !', 'a A b REST c', 'a b c'],
    ['renames steps', 'a A b B c WAIT', 'a X b Y c WAIT2 d REST', 'a b c d'],
    ['renames a step that streams', 'a A:x b WAIT', 'a X:y b WAIT c REST d', 'a x b y c d'],
    ['reorders steps', 'a A b B c WAIT', 'a B b A c WAIT d REST', 'a b c d'],
    ['reorders steps with their values', 'A a B b WAIT', 'B b A a WAIT c', 'a b c'],
    ['moves the last step to the front', 'a A B b !', 'B X a A b REST c', 'a b c'],
    ['moves a value behind a step', 'a A WAIT', 'A a WAIT b', 'a b'],
    ['adds a step among equal values', '. A . WAIT', '. A X . WAIT . Y:. REST .', '. . . . .'],
    ['removes a step among equal values', '. A . B . WAIT', '. A . . WAIT . REST .', '. . . . .'],
    ['moves the last step before a value', 'a A b !', 'A X a b', 'a b'],
    ['removes a step with its value, and repeats that later', 'A . B WAIT', 'B WAIT . REST', '. .'],
    ['changes nothing, and repeats a value later', '.? A WAIT', '.? A WAIT . REST', '. .'],
    ['adds a step, and repeats a value later', '.? A WAIT', '.? A X WAIT . REST', '. .'],
  ])('%s', async (_, before, after, values) => {
    expect(await deploy(before, after, options)).toEqual({ values, resets: 0 });
  });
});

it.each([
  ['adds a step before a value that changes', 'a A b# B c WAIT', 'a A X b# B c WAIT', 'a b2 c'],
  ['renames the step before a value that changes', 'a A b# WAIT', 'a X b# WAIT', 'a b2'],
  ['adds a step with its announcement', 'a A b B c WAIT', 'a A x X b B c WAIT d', 'a x b c d'],
  ['adds a sleep where the last run failed', 'a A b !', 'a A REST b c', 'a b c'],
  ['removes a step with its announcement', 'a A b B c C d WAIT', 'a A c C d WAIT e', 'a c d e'],
  ['removes a step with its report', 'A B b C c D d WAIT', 'A C c D d WAIT e', 'b c d e'],
  ['removes a step with the value before its report', 'A B b c C d WAIT', 'A c C d WAIT e', 'b c d e'],
  ['reorders steps with their announcements', 'a A b B c C d WAIT', 'b B a A c C d WAIT e', 'b a c d e'],
])('repeats no value after a deployment that %s', async (_, before, after, values) => {
  expect((await deploy(before, after)).values).toBe(values);
});

it.each([
  ['removes a step, and the next restores it', 'a A B b !', 'a A b !', 'a A X B b WAIT'],
  ['renames the first step, and its run is retried', 'A a b B !', 'X a b B !', 'X a b B'],
  ['replaces a step, and its run is retried', 'A a b B !', 'a X b B !', 'a X b B WAIT'],
  ['adds a step, and its run is retried', 'a A b !', 'a A X b !', 'a A X b'],
])('repeats no value if a deployment %s', async (_, first, second, third) => {
  expect((await deploy(first, second, {}, third)).values).toBe('a b');
});
