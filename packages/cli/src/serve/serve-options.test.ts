import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { holdfast, scratchDirectory } from '../../test/harness/cli.js';
import { serveOptions } from './serve-options.js';

function configFile(contents: string | Buffer): string {
  const path = join(scratchDirectory(), 'gateway.json');
  writeFileSync(path, contents);
  return path;
}

/** Also checks that the command ended before it created the store. */
async function usageError(words: readonly string[], env: Record<string, string> = {}): Promise<string> {
  const directory = join(scratchDirectory(), 'queue');
  const { code, out, err } = await holdfast(['serve', directory, ...words], { env });
  expect([code, out, existsSync(directory)], err).toEqual([2, '', false]);
  expect(err).not.toMatch(/hunter2|registerQueue/);
  return err;
}

it.each([
  ['--json', 'Add --sqs <port>, --beanstalk <port> or both'],
  ['--sqs 65536', '--sqs must be at most 65535'],
  ['--sqs 0 --schema jobs', '--schema applies only to a database'],
  ['--sqs 0 --host=', '--host'],
  ['--sqs 0 --host 0.0.0.0 --allow-unauthenticated', 'HOLDFAST_SQS_KEY and HOLDFAST_SQS_SECRET'],
  ['--beanstalk 0 --host 0.0.0.0', '--allow-unauthenticated'],
])('rejects %s', async (flags, message) => {
  expect(await usageError(flags.split(' '))).toContain(message);
});

it.each([
  [{ HOLDFAST_SQS_KEY: 'key' }, 'HOLDFAST_SQS_SECRET'],
  [{ HOLDFAST_SQS_SECRET: 'hunter2' }, 'HOLDFAST_SQS_KEY'],
  [{ HOLDFAST_SQS_KEY: '', HOLDFAST_SQS_SECRET: '' }, 'HOLDFAST_SQS_KEY'],
])('rejects the variables %j', async (env, missing) => {
  expect(await usageError(['--sqs', '0'], env)).toContain(`${missing} is missing or empty`);
});

it.each([
  ['', 'is empty'],
  ['{\r\n"queues": {},\r\n}', 'not valid JSON at line 3, column 1: expected a name in double quotes; a trailing comma'],
  ['{"secretAccessKey": hunter2}', 'not valid JSON at line 1, column 21: unexpected text'],
  ['{\n  // hunter2\n}', 'line 2, column 3: comments are not allowed'],
  ['{“host”: "hunter2"}', 'column 2: unexpected text or an invisible character; names and strings need straight'],
  ['{host: "hunter2"}', 'column 2: unexpected text'],
  ['{"a": [1, "hunter2" 2]}', 'column 21: expected a comma'],
  ['{"backup": {"to": "C:\\hunter2"}}', 'column 19: a backslash in a string must be written twice'],
  ['{"host": "hunter2\n}', 'column 10: the string lacks its closing quote'],
  ['{"host":\u00a0"hunter2"}', 'column 9: unexpected text or an invisible character'],
  ['{"queues": {}', 'column 14: expected }'],
  ['{} {}', 'column 4: expected the end of the file'],
  ['\ufeff\ufeff{}', 'column 1: unexpected text or an invisible character'],
  ['{\0}\0', 'UTF-16 without a byte order mark'],
  ['[]', 'must be an object'],
  ['{"queue": {}}', 'queues'],
  ['{"queues": null}', 'queues must be'],
  ['{"sqs": 9324}', 'sqs must be an object'],
  ['{"sqs": {"credentials": "hunter2"}}', 'sqs.credentials.accessKeyId'],
  ['{"queues": {"mail": {"defaults": {"maxAttempts": 0}}}}', 'maxAttempts must be'],
  ['{"retention": {"dead": {"count": -1}}}', 'retention.dead.count'],
  ['{"historyMaxAgeMs": 0}', 'historyMaxAgeMs must be'],
  ['{"migrate": "no"}', 'migrate must be a boolean'],
])('rejects the file %j, and names it', async (text, message) => {
  const path = configFile(text);
  const error = await usageError(['--sqs', '0', '--config', path]);
  expect(error).toContain(message);
  expect(error).toContain(path);
});

it('rejects a file with invalid bytes, instead of replacing them', () => {
  const path = configFile(Buffer.from('{"queues": {"größen": {}}}', 'latin1'));
  const flags = { config: path, sqs: 0, beanstalk: undefined };
  expect(() => serveOptions(flags, {})).toThrow(/Cannot read --config .*not valid for encoding utf-8/);
});

it.each(['utf8', 'utf16le'] as const)(
  'merges flags and variables into a %s file with a byte order mark',
  (encoding) => {
    const file = { host: '::1', sqs: { port: 1 }, beanstalk: { port: 2 }, queues: { größen: {} } };
    const config = configFile(Buffer.from(`\ufeff${JSON.stringify(file)}`, encoding));
    const flags = { config, sqs: 0, beanstalk: undefined, host: 'localhost', allowUnauthenticated: true };
    expect(serveOptions(flags, { HOLDFAST_SQS_KEY: 'key', HOLDFAST_SQS_SECRET: 'secret' }).gateway).toEqual({
      host: 'localhost',
      sqs: { port: 0, credentials: { accessKeyId: 'key', secretAccessKey: 'secret' } },
      beanstalk: { port: 2, allowUnauthenticated: true },
      queues: file.queues,
    });
  },
);
