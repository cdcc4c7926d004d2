import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { holdfast } from '../../test/harness/cli.js';
import { Runner } from './runner.js';

const action = vi.fn();
vi.spyOn(Runner.prototype, 'run').mockImplementation((_run, input) => action(input));
vi.spyOn(Runner.prototype, 'onStore').mockImplementation((_access, _run, input) => action(input));
beforeEach(() => void action.mockClear());
afterAll(() => void vi.restoreAllMocks());

const run = (line: string) => holdfast(line === '' ? [] : line.split(' '));

/** Returns what the command passes to its action. */
async function parse(line: string): Promise<unknown> {
  expect(await run(line)).toEqual({ code: 0, out: '', err: '' });
  return action.mock.lastCall?.[0];
}

it('parses each command with its options in any order', async () => {
  expect(await parse('verify --json data')).toEqual({ name: 'verify', directory: 'data', json: true });
  expect(await parse('repair data --dry-run --to=new')).toEqual({
    name: 'repair',
    directory: 'data',
    target: 'new',
    dryRun: true,
    json: false,
  });
  expect(await parse('dump --segment 2 data --from 17 --job a-1 --no-payload')).toEqual({
    name: 'dump',
    directory: 'data',
    segment: 2,
    fromSeq: 17,
    job: 'a-1',
    payload: false,
  });
  expect(await parse('dump data')).toMatchObject({ segment: undefined, fromSeq: 0, payload: true });
  expect(await parse('move data postgres://a@b/c --keep 10 --schema s')).toEqual({
    name: 'move',
    from: 'data',
    to: 'postgres://a@b/c',
    schema: 's',
    keep: 10,
    json: false,
  });
  expect(await parse('move mysql://a@b/c postgres://a@b/c')).toMatchObject({ from: 'mysql://a@b/c', keep: undefined });
  expect(await parse('verify -- --odd')).toMatchObject({ directory: '--odd' });
});

it.each([
  ['jobs data --limit many --limit 5', { limit: 5 }],
  ['cancel data --reason=--dry-run', { reason: '--dry-run', dryRun: false }],
  ['jobs data dead --json mail -- --limit -1', { filter: ['dead', 'mail', '--limit', '-1'], json: true, limit: 50 }],
  ['export data -ojobs.CSV', { output: 'jobs.CSV', format: 'csv' }],
  ['export data -o -', { output: undefined, format: 'jsonl' }],
  ['enqueue data sums add -1', { job: { payload: '-1' } }],
])('parses %s', async (line, input) => {
  expect(await parse(line)).toMatchObject(input);
});

it.each([
  ['--help', '<command>'],
  ['help', '<command>'],
  ['help nothing', '<command>'],
  ['help move', 'move'],
  ['repair -h', 'repair'],
  ['dashboard --role nobody --help', 'dashboard'],
  ['pause data mail --reason --help', 'pause'],
  ['pause data -- -h', 'pause'],
])('only prints help for %s', async (line, topic) => {
  expect(await run(line)).toEqual({ code: 0, out: expect.stringMatching(`^Usage: holdfast ${topic} `), err: '' });
  expect(action).not.toHaveBeenCalled();
});

it.each([
  ['', 'No command was given.', 'holdfast --help'],
  ['check data', "Unknown command 'check'", 'holdfast --help'],
  ['verify', '<dir> is missing. Give the directory of the log.', 'holdfast verify --help'],
  ['verify a b', 'Too many arguments', 'holdfast verify --help'],
  ['verify data --jsn', "Unknown option '--jsn'", 'holdfast verify --help'],
  ['repair data', '--to <new-dir>', 'holdfast repair --help'],
  ['dump data --segment two', "--segment must be a non-negative integer, but received 'two'", 'holdfast dump --help'],
  ['move data', '<to> is missing', 'holdfast move --help'],
  ['move postgres://a/b postgres://a/b', 'must be different stores', 'holdfast move --help'],
  ['move data other', 'use holdfast snapshot', 'holdfast move --help'],
  ['move data redis://there', 'Unsupported URL scheme redis://', 'holdfast move --help'],
  ['move data postgres://a:b c@d/e', 'Too many arguments', 'holdfast move --help'],
  ['dashboard redis://there', 'Unsupported URL scheme redis://', 'holdfast dashboard --help'],
  ['verify postgres://a/b', 'Expected a directory, but received a URL', 'holdfast verify --help'],
  ['dump mysql://a/b', 'Expected a directory, but received a URL', 'holdfast dump --help'],
  ['repair data --to s3://bucket', 'Expected a directory, but received a URL', 'holdfast repair --help'],
  ['snapshot data s3://bucket/today', 'Expected a directory, but received a URL', 'holdfast snapshot --help'],
  ['snapshot postgres://a/b backup', 'Expected a directory, but received a URL', 'holdfast snapshot --help'],
  ['move mariadb://a/b data --keep 3', '--keep applies only', 'holdfast move --help'],
  ['move postgres://a/b data --keep 3', '--keep applies only', 'holdfast move --help'],
  ['dump data --from -1', '--from needs a value', 'holdfast dump --help'],
  ['dump data --from 1e99', "--from must be a non-negative integer, but received '1e99'", 'holdfast dump --help'],
  ['stat data', 'Did you mean stats?', 'holdfast --help'],
  ['verify --jsn --help', 'Did you mean --json?', 'holdfast verify --help'],
  ['stats data --\u001b[2J', '--\\u001b[2J', 'holdfast stats --help'],
  ['cancel data --all --reason --dry-run', '--reason needs a value', 'holdfast cancel --help'],
  ['cancel data --all --reason', "'--reason <text>' argument missing", 'holdfast cancel --help'],
])('rejects %j', async (line, message, help) => {
  const { code, out, err } = await run(line);
  expect({ code, out }).toEqual({ code: 2, out: '' });
  expect(err.split('\n')).toEqual([expect.stringContaining(message), `See: ${help}`, '']);
  expect(action).not.toHaveBeenCalled();
});
