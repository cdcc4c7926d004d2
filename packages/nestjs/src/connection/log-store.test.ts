import { execFileSync } from 'node:child_process';
import fs, { existsSync, readdirSync, realpathSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { type JobStore } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Logger } from '@nestjs/common';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { startApp, startAppWith } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { HoldfastModule } from '../holdfast.module.js';
import { HOLDFAST_STORE } from '../holdfast.tokens.js';
import { logStore } from './log-store.js';
import { type StoreSource } from './store-source.js';

const RUNNERS = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT'];

beforeEach(() => {
  for (const name of [...RUNNERS, 'NODE_ENV', 'QUEUE_DIRECTORY']) vi.stubEnv(name, undefined);
});

afterEach(() => {
  vi.unstubAllEnvs();
});

async function open(store: StoreSource) {
  const { app } = await startApp({}, { store });
  return { app, location: (await app.get<JobStore>(HOLDFAST_STORE).storage()).location };
}

it.each([{}, { NODE_ENV: 'production' }, { VITEST: 'true' }])(
  'reads QUEUE_DIRECTORY when the store opens, with %j',
  async (environment) => {
    const store = logStore({ acceptDataLoss: true });
    const directory = realpathSync(temporaryDirectory());
    for (const [name, value] of Object.entries({ ...environment, QUEUE_DIRECTORY: directory })) vi.stubEnv(name, value);
    const { app, location } = await open(store);
    await app.close();
    expect([location, existsSync(directory)]).toEqual([directory, true]);
  },
);

it.each([undefined, 'development', 'test'])('uses data/queue with NODE_ENV=%s and no test runner', (mode) => {
  vi.stubEnv('NODE_ENV', mode);
  expect(logStore().location).toBe('data/queue');
});

it.each(RUNNERS)('gives each application a temporary directory under %s, and deletes it', async (runner) => {
  vi.stubEnv(runner, '1');
  const store = logStore();
  const [first, second] = [await open(store), await open(store)];
  await first.app.close();
  expect([existsSync(first.location), existsSync(second.location)]).toEqual([false, true]);
});

it("keeps a test's jobs out of the backup", async () => {
  vi.stubEnv('VITEST', 'true');
  const to = join(temporaryDirectory(), 'backup');
  await (await open(logStore({ backup: { to } }))).app.close();
  expect(existsSync(to)).toBe(false);
});

it('rejects a URL in place of the options, and says where the jobs are', async () => {
  const directory = temporaryDirectory();
  vi.stubEnv('QUEUE_DIRECTORY', directory);
  await expect(open(logStore(new URL('file:///var/lib/shop/queue') as never))).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    message: expect.stringContaining(`its jobs are in ${directory}`),
  });
  expect(readdirSync(directory)).toEqual([]);
});

it('rejects an explicit undefined, which is usually an unset variable', async () => {
  vi.stubEnv('QUEUE_DIRECTORY', temporaryDirectory());
  await expect(open(logStore({ directory: undefined as never }))).rejects.toThrow('directory must be a path');
});

it.each(['/var/lib/shop/queue', null])('says how to pass a directory instead of logStore(%j)', async (given) => {
  const failure = { code: 'INVALID_ARGUMENT', message: expect.stringContaining('an object such as { directory:') };
  await expect(open(logStore(given as never))).rejects.toMatchObject(failure);
});

it('warns of a QUEUE_DIRECTORY from a file with Windows line ends, and corrects it', async () => {
  const directory = join(realpathSync(temporaryDirectory()), 'queue');
  vi.stubEnv('QUEUE_DIRECTORY', `${directory}\r`);
  const warn = vi.spyOn(Logger.prototype, 'warn');
  onTestFinished(() => warn.mockRestore());
  expect((await open(logStore())).location).toBe(directory);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(`"${directory}\\r" has a line break`));
});

it('rejects lockWaitMs for a database, which has no lock to wait for', async () => {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  Object.assign(store.capabilities, { kind: 'postgres' });
  const boot = startApp({}, { store: { open: async () => store }, lockWaitMs: 0 });
  await expect(boot).rejects.toThrow('lockWaitMs applies only to logStore');
  expect(store.health().status).toBe('closed');
});

it('does not let two connections share the default directory', async () => {
  const roots = ['default', 'reports'].map((connection) => HoldfastModule.forRoot({ connection, store: logStore() }));
  vi.stubEnv('QUEUE_DIRECTORY', temporaryDirectory());
  await expect(startAppWith(roots[0]!, { imports: [roots[1]!] })).rejects.toThrow(
    'Give each logStore its own directory',
  );
});

describe('the default directory', () => {
  const DEFAULT = 'QUEUE_DIRECTORY is not set in process.env, so jobs are in the default directory, data/queue.';

  beforeEach(() => {
    const before = process.cwd();
    process.chdir(temporaryDirectory());
    return () => {
      process.chdir(before);
      vi.restoreAllMocks();
      syncBuiltinESMExports();
    };
  });

  /** Returns the warnings, and the other lines that name the variable. */
  async function boot(environment: Record<string, string | undefined>, store = logStore()) {
    const spies = [vi.spyOn(Logger.prototype, 'log').mockClear(), vi.spyOn(Logger.prototype, 'warn').mockClear()];
    for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
    await (await open(store)).app.close();
    const [lines, warnings] = spies.map((spy) => spy.mock.calls.map(([line]) => String(line)));
    return { notes: lines.filter((line) => line.includes('QUEUE_DIRECTORY')), warnings };
  }

  it.each([undefined, '', 'development', 'dev', 'local', 'Development '])(
    'is named in the boot line with NODE_ENV=%j',
    async (NODE_ENV) => {
      expect(await boot({ NODE_ENV })).toEqual({
        notes: [expect.stringContaining(`${DEFAULT} Workers: none.`)],
        warnings: [],
      });
    },
  );

  it.each([{ NODE_ENV: 'production' }, { NODE_ENV: 'staging', QUEUE_DIRECTORY: '', CI: 'true' }])(
    'is not created with %j, and the error says what to set',
    async (environment) => {
      await expect(boot(environment)).rejects.toMatchObject({
        code: 'STORE_OPEN_FAILED',
        message: expect.stringMatching(
          `"${environment.NODE_ENV}".*QUEUE_DIRECTORY.*NODE_ENV=development.*acceptDataLoss`,
        ),
      });
      expect(readdirSync('.')).toEqual([]);
    },
  );

  it.each(['staging', 'test'])('opens its existing log with NODE_ENV=%s, and warns', async (NODE_ENV) => {
    await boot({ NODE_ENV: 'development' });
    const { notes, warnings } = await boot({ NODE_ENV });
    expect([notes, warnings.at(-1)]).toEqual([[], expect.stringMatching(/^Opened the job store .* Workers: none\.$/)]);
    expect(warnings.at(-1)).toContain(`${DEFAULT} NODE_ENV is "${NODE_ENV}"`);
  });

  it("opens in production only if its log is not in a container's own file system", async (context) => {
    context.skip(process.platform !== 'linux', 'file systems are recognized only on Linux');
    await boot({ NODE_ENV: 'development' });
    const [ext4, overlayfs] = [0xef53n, 0x794c7630n];
    const statfs = vi.spyOn(fs, 'statfsSync').mockReturnValue({ type: ext4 } as never);
    syncBuiltinESMExports();
    expect((await boot({ NODE_ENV: 'production' })).warnings.at(-1)).toContain('Opened the job store');
    statfs.mockReturnValue({ type: overlayfs } as never);
    await expect(boot({ NODE_ENV: 'production' })).rejects.toThrow('probably came with its image');
  });

  it('is ignored by git', async () => {
    await boot({});
    execFileSync('git', ['init', '--quiet']);
    expect(readdirSync('data/queue')).toContain('0000000001.segment');
    expect(execFileSync('git', ['status', '--porcelain'], { encoding: 'utf8' })).toBe('');
  });

  it('is created without a warning with acceptDataLoss', async () => {
    expect(await boot({ NODE_ENV: 'staging' }, logStore({ acceptDataLoss: true }))).toEqual({
      notes: [expect.stringContaining(DEFAULT)],
      warnings: [],
    });
  });

  it.each([
    ['the variable', { QUEUE_DIRECTORY: 'data/queue' }, logStore()],
    ['the option', {}, logStore({ directory: 'data/queue' })],
    ['a test runner', { VITEST: 'true' }, logStore()],
  ])('is not mentioned if %s has chosen the directory', async (_, environment, store) => {
    const logged = await boot({ NODE_ENV: 'test', ...environment }, store);
    expect(logged).toEqual({ notes: [], warnings: [] });
  });
});
