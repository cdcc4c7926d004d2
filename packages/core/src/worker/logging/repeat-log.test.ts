import { AsyncLocalStorage } from 'node:async_hooks';
import { followFakeTimers } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runInFreshContext } from '../../runtime/async-context.js';
import { systemClock } from '../../runtime/system-clock.js';

// A copy of the module, because its logs share an `exit` listener, and other tests leave workers running.
const { RepeatLog } = await import('./repeat-log.js?copy');

function setUp() {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const repeats = new RepeatLog(systemClock, runInFreshContext);
  onTestFinished(() => {
    repeats.close();
    vi.useRealTimers();
  });
  const lines: string[] = [];
  const logger = { log() {}, warn: (line) => lines.push(line), error() {} };
  function occur(message: string, times = 1, { subject = 'send', place = 'send', scope = 'mail' } = {}) {
    const error = { class: 'Error', message, stack: `Error\n    at ${place} (/app/src/jobs.js:1:1)` };
    const line = { level: 'warn', noun: 'failure', subject, error, entry: () => [`${subject}: ${message}`] };
    for (let time = 0; time < times; time++) repeats.write(scope, logger, line);
  }
  const take = () => lines.splice(0);
  function endMinute() {
    vi.advanceTimersByTime(60_000);
    return take();
  }
  return { repeats, occur, take, endMinute };
}

const word = (number: number) => [...String(number)].map((digit) => 'bakelitomu'[digit]).join('');

/** Causes whose message is different for every job. */
const FLOODS = {
  'host names': (number) => `getaddrinfo EAI_AGAIN hooks.${word(number)}shop.example`,
  'quoted values': (number) => `The CRM timed out for "${word(number)}"`,
  numbers: (number) => `No response for order ${number}`,
  'bare words': (number) => `The customer ${word(number)} was not found`,
};

it('logs five lines and then a count a minute, until the error is rare again', () => {
  const { occur, take, endMinute } = setUp();
  occur('down', 100);
  occur('new');
  expect(take()).toEqual([...Array(5).fill('send: down'), 'send: new']);
  for (const [omitted, next] of [
    [95, 50],
    [50, 2],
    [2, 0],
  ]) {
    expect(endMinute()).toEqual([`${omitted} more failures of this kind in the last minute. The latest: send: down`]);
    occur('down', next);
  }
  expect([endMinute(), vi.getTimerCount()]).toEqual([[], 0]);
  occur('down');
  expect(take()).toEqual(['send: down']);
});

it('logs every line of an occasional error', () => {
  const { occur, take } = setUp();
  for (let time = 0; time < 100; time++) {
    occur('flaky');
    vi.advanceTimersByTime(15_000);
  }
  expect(take()).toEqual(Array(100).fill('send: flaky'));
});

it('names each message and each subject of one kind once', () => {
  const { occur, take, endMinute } = setUp();
  const minute = () => {
    occur('relation "invoices" does not exist', 20);
    occur('relation "refunds" does not exist', 3);
    occur('relation "invoices" does not exist', 3, { subject: 'book' });
  };
  minute();
  expect(take().slice(5)).toEqual([
    'send: relation "refunds" does not exist',
    'book: relation "invoices" does not exist',
  ]);
  endMinute();
  minute();
  expect(endMinute()).toEqual([expect.stringMatching(/^26 more failures/)]);
});

it.each(Object.keys(FLOODS))('bounds a flood of %s, counts all of it, and names other causes', (flood) => {
  const { occur, endMinute } = setUp();
  for (let minute = 0; minute < 3; minute++) {
    for (let job = 0; job < 1500; job++) occur(FLOODS[flood](minute * 1500 + job));
    occur(`Thrown elsewhere ${word(minute)}`, 1, { place: `charge${word(minute)}` });
    occur('In another queue', 1, { scope: 'files' });
    const lines = endMinute();
    expect(lines).toContain(`send: Thrown elsewhere ${word(minute)}`);
    expect(lines).toContain('send: In another queue');
    expect(lines.length).toBeLessThanOrEqual(flood === 'bare words' ? 30 : minute === 0 ? 13 : 3);
    expect(lines.reduce((sum, line) => sum + Number(/(\d+) more/.exec(line)?.[1] ?? 1), 0)).toBe(1502);
  }
});

it('names another subject and another kind during a flood', () => {
  const { occur, take } = setUp();
  for (let job = 0; job < 300; job++) occur(FLOODS.numbers(job));
  occur(FLOODS.numbers(300), 1, { subject: 'book' });
  occur('The API key has been revoked');
  expect(take().slice(10)).toEqual(['book: No response for order 300', 'send: The API key has been revoked']);
});

it('names several causes of another origin, and another subject of the same one, among bare words', () => {
  const { occur, take } = setUp();
  for (let job = 0; job < 100; job++) occur(FLOODS['bare words'](job));
  take();
  occur('The disk is full', 1, { place: 'save' });
  occur('The file is locked', 1, { place: 'save' });
  occur('The password has expired', 1, { subject: 'invoice' });
  expect(take()).toHaveLength(3);
});

it.each(['quoted values', 'bare words'])('has a summary name a cause that recurs among %s', (flood) => {
  const { occur, take, endMinute } = setUp();
  for (let job = 1; job <= 3000; job++) occur(FLOODS[flood](job % 300 === 0 ? 0 : job));
  expect(take().join()).not.toContain(FLOODS[flood](0));
  expect(endMinute()[0]).toContain(FLOODS[flood](0));
});

it('has at most 36 lines a minute, whatever the errors say', () => {
  const { occur, endMinute } = setUp();
  for (let job = 0; job < 3000; job++) occur(word(job), 2, { subject: word(job), place: word(job) });
  const lines = endMinute();
  expect(lines).toHaveLength(36);
  expect(lines.at(-1)).toMatch(/^Omitted \d+ more lines about mail in the last minute/);
});

it.each(['closes', 'exits'])('logs the last count when the application %s', (how) => {
  const { repeats, occur, take } = setUp();
  const earlier = process.listeners('exit');
  occur('down', 8);
  take();
  if (how === 'closes') repeats.close();
  else for (const listener of process.listeners('exit')) if (!earlier.includes(listener)) listener(1);
  occur('down');
  expect(take()).toEqual([expect.stringMatching(/^3 more failures/), 'send: down']);
  expect([vi.getTimerCount(), process.listeners('exit')]).toEqual([0, earlier]);
});

it("logs a count outside the job's async context, with a timer that lets the process exit", async () => {
  const clock = { ...systemClock, setTimer: (_ms, call, isBackground) => systemClock.setTimer(1, call, isBackground) };
  const [repeats, storage] = [new RepeatLog(clock, runInFreshContext), new AsyncLocalStorage()];
  onTestFinished(() => repeats.close());
  const timers = () => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
  const before = timers();
  const context = new Promise((resolve) => {
    const logger = { warn: (text) => text === 'down' || resolve(storage.getStore()) };
    const line = { level: 'warn', noun: 'failure', occasionalMax: 1, entry: () => ['down'] };
    for (let time = 0; time < 2; time++) storage.run('job', () => repeats.write('mail', logger, line));
  });
  expect(timers()).toBe(before);
  expect(await context).toBeUndefined();
});
