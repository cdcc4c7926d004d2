import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { holdfast, jsonLines, scratchDirectory, stateOf } from './harness/cli.js';

/** A closed log with 40 dead webhooks, 2 ready ones and a ready mail. */
async function sampleLog(): Promise<{ directory: string; ids: string[] }> {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  const hooks = Array.from({ length: 42 }, (_, n) => ({ queue: 'webhooks', name: 'post', payload: `{"n":${n}}` }));
  const stored = await store.enqueue([...hooks, { queue: 'mail', name: 'send\u001b[2J', payload: '"webhook down"' }]);
  const claimed = await store.claim({ queues: ['webhooks'], limit: 40, leaseMs: 60_000, worker: 'w' });
  const error = { class: 'HttpError', message: 'hook was removed\u0007' };
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail(claimed.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  await store.close();
  return { directory, ids: stored.map(({ id }) => id) };
}

async function json(...words: string[]): Promise<Record<string, unknown>> {
  const { code, out, err } = await holdfast([...words, '--json'], { env: { USER: 'ada' } });
  expect(code, err).toBe(0);
  return JSON.parse(out);
}

it('reads a log that an application holds, and rejects changes to it', async () => {
  const { directory } = await sampleLog();
  const application = await openLogStore({ directory });
  onTestFinished(() => application.close());

  expect((await holdfast(['stats', directory])).out).toMatch(/^webhooks +0 +2 +0 +0 +40 +0$/m);
  const listed = await json('jobs', directory, 'failed', 'error:hook was removed', '--limit', '3');
  expect(listed).toMatchObject({ jobs: Array(3).fill({ state: 'dead' }), hasMore: true });
  expect(jsonLines((await holdfast(['export', directory, 'Queue:Webhooks ready'])).out)).toHaveLength(2);
  expect(await json('retry', directory, 'webhooks', '--dry-run')).toMatchObject({ matched: 42, eligible: 40, done: 0 });
  const rejected = await holdfast(['retry', directory, 'webhooks']);
  expect(rejected).toMatchObject({ code: 5, err: expect.stringContaining('has it open') });
});

it('lists and changes jobs by their duration', async () => {
  const { directory } = await sampleLog();
  const slowest = await holdfast(['jobs', directory, 'webhooks', '--sort', 'slowest', '--limit', '39']);
  expect(slowest.out).toMatch(/ TOOK .*\n.* dead +1\/\d+ +[\d.]+ m?s /);
  expect((await holdfast(['jobs', directory, 'webhooks'])).out).toMatch(/ ATTEMPTS +ENQUEUED /);
  expect(slowest.err).toContain('Showing the slowest 39 jobs.');
  expect(await json('retry', directory, 'webhooks', 'took:<1h', '--dry-run')).toMatchObject({ matched: 40 });
  expect(await json('jobs', directory, 'took:>1h')).toEqual({ jobs: [], hasMore: false });
});

it('groups the retrying jobs by error, and lists what runs next', async () => {
  const { directory } = await sampleLog();
  const store = await openLogStore({ directory });
  const job = { queue: 'post', name: 'send', payload: '{}' };
  await store.enqueue([job, job, { ...job, name: 'remind', delayMs: 60_000 }]);
  const leased = await store.claim({ queues: ['post'], limit: 2, leaseMs: 60_000, worker: 'web' });
  const error = (relay: number) => ({ class: 'Error', message: `Relay ${relay} is down` });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  const retry = { then: { retryInMs: 600_000 } };
  await store.fail(leased.map(({ id, token }, index) => ({ id, token, error: error(index), ...retry })));
  await store.close();

  const { out, err } = await holdfast(['jobs', directory, 'post', '--by-error']);
  expect(err).toContain('use it together with FILTER');
  const [, filter = ''] = /^ +2 +post +\S+Z +(cause:\S+) +Error: Relay \d is down$/m.exec(out) ?? [];
  expect((await json('jobs', directory, filter)).jobs).toHaveLength(2);
  expect((await json('jobs', directory, 'retrying', 'post')).jobs).toHaveLength(2);
  expect((await holdfast(['jobs', directory, 'post', '--sort', 'due'])).out).toMatch(/ DUE .*\n.*remind.*\n.*retrying/);
  expect(await holdfast(['jobs', directory, 'dead', '--by-error'])).toMatchObject({ code: 2, out: '' });
});

it('escapes stored text, and writes nothing when it reads', async () => {
  const { directory } = await sampleLog();
  const before = stateOf(directory);
  for (const words of [['jobs'], ['jobs', '--json'], ['export'], ['export', '--format=csv']]) {
    const { out } = await holdfast([...words, directory]);
    expect(out).toContain('send\\u001b[2J');
    expect(out).not.toMatch(/[^\P{Cc}\r\n]/u);
  }
  expect(stateOf(directory)).toEqual(before);
});

it('retries and cancels by id and by filter', async () => {
  const { directory, ids } = await sampleLog();
  expect(ids.filter((id) => id.startsWith(ids[0]!)).length).toBeGreaterThan(1);
  expect(await json('retry', directory, `id:${ids[0]}`)).toMatchObject({ done: 1 });
  expect(await json('retry', directory, `#${ids[1]!.toUpperCase()}`, ids[2]!)).toMatchObject({ done: 2 });
  expect((await holdfast(['retry', directory, ids[1]!])).code).toBe(5);
  expect((await holdfast(['retry', directory, 'webhooks'])).out).toBe(
    'Retried 37 jobs.\nSkipped 5 ready: retry applies to dead jobs.\n',
  );
  expect(await json('cancel', directory, 'payload.n=7', '--reason', 'sent twice')).toMatchObject({ done: 1 });
  const store = await openLogStore({ directory });
  onTestFinished(() => store.close());
  expect((await store.job(ids[7]!))?.acts.at(-1)).toMatchObject({ actor: 'cli:ada', reason: 'sent twice' });
});

it('changes nothing when the arguments are invalid', async () => {
  const { directory } = await sampleLog();
  const before = await json('stats', directory);
  const mistakes: [string[], string][] = [
    [['cancel', 'webhooks', 'state:redy'], 'Unknown state "redy"'],
    [['cancel', 'queue:webhook'], 'Did you mean "webhooks"?'],
    [['cancel', 'webhook'], 'write text:webhook'],
    [['cancel', 'ready', ''], 'empty argument'],
    [['cancel'], '--all'],
    [['pause', 'Webhooks'], 'Did you mean "webhooks"?'],
    [['pause', 'mail', '--for', '5'], 'must be a duration'],
    [['pause', 'holdfast.activity'], 'reserved'],
    [['resume', 'reports'], 'no queue "reports"'],
    [['enqueue', 'webhooks ', 'post', '{}'], 'Did you mean "webhooks"?'],
    [['enqueue', 'mail', 'send', '{id:1}'], 'not valid JSON'],
    [['enqueue', 'mail', 'send', '{}', '--attempts', '0'], 'maxAttempts must be an integer from 1'],
    [['enqueue', 'mail', 'send', '{}', '--retry-for', '1s'], '--retry-for must be a duration from 2s to 10 years'],
  ];
  for (const [[name, ...words], message] of mistakes) {
    expect(await holdfast([name!, directory, ...words])).toEqual({
      code: 2,
      out: '',
      err: expect.stringContaining(message),
    });
  }
  expect(await json('stats', directory)).toEqual(before);
});

it('creates no store in a mistyped or empty directory', async () => {
  const parent = scratchDirectory();
  for (const directory of [parent, join(parent, 'typo')]) {
    expect((await holdfast(['enqueue', directory, 'mail', 'send', '{}'])).code).toBe(3);
  }
  expect(readdirSync(parent)).toEqual([]);
});

it('pauses, resumes and enqueues', async () => {
  const { directory } = await sampleLog();
  await json('pause', directory, 'mail', '--for', '30m', '--reason', 'outage');
  expect((await holdfast(['stats', directory])).out).toMatch(/^mail .*paused by cli:ada until .*\(outage\)$/m);
  expect(await json('resume', directory, 'mail')).toEqual({ queue: 'mail', wasPaused: true });
  expect(await json('pause', directory, 'mails', '--new-queue')).toMatchObject({ isNew: true });
  const enqueue = ['enqueue', directory, 'mail', 'send', '{"id":9007199254740993}', '--delay=1h', '--key=k'];
  const { id } = await json(...enqueue);
  expect(await json(...enqueue)).toEqual({ id, state: 'scheduled', outcome: 'duplicate' });
  expect((await holdfast(['export', directory, 'delayed'])).out).toContain('9007199254740993');
});

it("sets a job's retryForMs, and shows the limit that ended its retries", async () => {
  const { directory } = await sampleLog();
  const enqueue = (time: string) => json('enqueue', directory, 'sms', 'send', '{}', '--retry-for', time);
  const [{ id }, unlimited] = [await enqueue('90m'), await enqueue('unlimited')];
  const store = await openLogStore({ directory });
  const [{ token }] = await store.claim({ queues: ['sms'], limit: 1, leaseMs: 60_000, worker: 'w' });
  const error = { class: 'Error', message: 'no', endedBy: 'retryForMs' };
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ id, token, error, then: 'dead' }]);
  await store.close();
  const { out } = await holdfast(['show-job', directory, id]);
  expect(out).toContain(
    'Why         It was not retried, because its time for retries would have been exceeded (retryForMs).\n',
  );
  expect(out).toContain('Retry for   1 h 30 min\n');
  expect(await json('show-job', directory, unlimited.id)).toMatchObject({ job: { retryForMs: null } });
});

it('exports to a file and imports it once', async () => {
  const [source, target] = [await sampleLog(), await sampleLog()];
  const file = join(scratchDirectory(), 'dead.jsonl');
  expect(await json('export', source.directory, 'dead', '-o', file)).toEqual({ file, format: 'jsonl', jobs: 40 });
  expect((await holdfast(['export', source.directory, '-o', file])).code).toBe(5);

  writeFileSync(`${file}.bad`, `${readFileSync(file, 'utf8')}{"queue":"mail"\n`);
  const rejected = await holdfast(['import', target.directory, `${file}.bad`]);
  expect(rejected).toMatchObject({ code: 2, err: expect.stringMatching(/^Line 41: Invalid JSON/) });
  expect(await json('import', target.directory, file, '--dry-run')).toMatchObject({ status: 'preview', created: 40 });
  expect(await json('import', target.directory, file)).toMatchObject({ status: 'imported', created: 40 });
  const again = await holdfast(['import', target.directory, '-'], { input: readFileSync(file, 'utf8') });
  expect(again.out).toContain('Imported 0 jobs.\nSkipped 40 jobs');
});

it('keeps every character of an export that Windows PowerShell redirects', async () => {
  const [source, target] = [scratchDirectory(), scratchDirectory()];
  // The spaces make the second one a `payloadText`.
  const payloads = ['{"to":"Zoë 😀"}', '{ "to": "数" }'];
  const store = await openLogStore({ directory: source });
  await store.enqueue(payloads.map((payload) => ({ queue: 'mail', name: 'grüßen', payload })));
  await store.close();
  await (await openLogStore({ directory: target })).close();

  // PowerShell decodes the output with the console's code page, and saves it as UTF-16.
  const shown = new TextDecoder('ibm866').decode(Buffer.from((await holdfast(['export', source])).out));
  const file = join(scratchDirectory(), 'jobs.jsonl');
  writeFileSync(file, `\ufeff${shown.replaceAll('\n', '\r\n')}`, 'utf16le');
  await json('import', target, file);

  const imported = await openLogStore({ directory: target });
  const jobs = await imported.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'w' });
  await imported.close();
  expect(jobs).toMatchObject(payloads.map((payload) => ({ name: 'grüßen', payload })));
});

it('imports into a chosen queue, and says what it skips', async () => {
  const { directory } = await sampleLog();
  const lines = [{ state: 'completed' }, { dedupe: { key: 'k' } }, { dedupe: { key: 'k' } }];
  const input = lines.map((line, payload) => JSON.stringify({ queue: 'old', name: 'n', payload, ...line })).join('\n');
  const run = (...flags: string[]) => holdfast(['import', directory, '-', '--queue', ...flags], { input });
  expect(await run('Mail')).toMatchObject({ code: 2, err: expect.stringContaining('--new-queue') });
  expect((await run('replay')).out.split('\n')).toEqual([
    'Imported 1 job.',
    'Skipped 1 completed or cancelled job. To run such jobs again, add --include-finished.',
    'Skipped 1 job whose dedupe key another job holds.',
    '  replay: 3 in the file (new queue)',
    '',
  ]);
  expect((await run('replay', '--include-finished')).out).toContain('Imported 1 job.\nSkipped 2 jobs that the store');
});

it('creates no queue with a space around its name, but shows and uses an existing one', async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  await store.enqueue([{ queue: 'old ', name: 'n', payload: '1' }]);
  await store.close();
  const input = '{"name":"n","payload":1}';
  for (const words of [['pause'], ['enqueue'], ['import', '-', '--queue']]) {
    const [command, ...before] = words;
    const run = (queue: string) =>
      holdfast([command, directory, ...before, queue, ...(command === 'enqueue' ? ['n', '1'] : []), '--new-queue'], {
        input,
      });
    expect(await run('new ')).toMatchObject({ code: 2, err: expect.stringContaining('ends with white space') });
    expect(await run('old ')).toMatchObject({ code: 0 });
  }
  expect((await holdfast(['stats', directory])).out).toContain('old\\u0020');
});

it('imports joined files with a byte order mark each, and says why it cannot import UTF-16 without one', async () => {
  const { directory } = await sampleLog();
  const file = join(scratchDirectory(), 'jobs.jsonl');
  const line = '{"queue":"mail","name":"send","payload":1}\r\n';
  writeFileSync(file, `\ufeff${line}\ufeff${line}`);
  expect(await json('import', directory, file)).toMatchObject({ created: 2 });
  writeFileSync(file, line, 'utf16le');
  const { code, err } = await holdfast(['import', directory, file]);
  expect([code, err]).toEqual([2, expect.stringMatching(/^Line 1: .*UTF-16 without a byte order mark/)]);
});

it('does not import a job again after it died and was retried', async () => {
  const { directory } = await sampleLog();
  const importLine = () => holdfast(['import', directory, '-'], { input: '{"queue":"sms","name":"n","payload":1}' });
  expect((await importLine()).out).toContain('Imported 1 job.');
  const store = await openLogStore({ directory });
  const [job] = await store.claim({ queues: ['sms'], limit: 1, leaseMs: 60_000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...job!, error: { class: 'Error', message: 'no' }, then: 'dead' }]);
  await store.close();
  await json('retry', directory, 'sms');
  expect((await importLine()).out).toContain('Imported 0 jobs.');
});

it('expands a leading ~ in paths', async () => {
  const { directory } = await sampleLog();
  const home = scratchDirectory();
  vi.stubEnv('HOME', home).stubEnv('USERPROFILE', home);
  onTestFinished(() => void vi.unstubAllEnvs());
  await json('snapshot', directory, '~/bk');
  await json('repair', '~/bk', '--to=~/repaired');
  await json('export', '~/bk', 'mail', '--output=~/mail.jsonl');
  await json('import', '~/repaired', '~/mail.jsonl');
  expect(readdirSync(home).sort()).toEqual(['bk', 'mail.jsonl', 'repaired']);
  expect(existsSync('~')).toBe(false);
});
