import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import pg from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { root } from '../../scripts/command.mjs';
import type { TestResult } from './test-results.mjs';
import { TestServers } from './test-servers.mjs';
import { installedPrograms } from './throwaway-postgres/programs.mjs';
import { NoThrowawayPostgresError, ThrowawayPostgres } from './throwaway-postgres/server.mjs';

const SLOW = { timeout: 120_000 };
const WITHIN = { timeout: 30_000, interval: 50 };
/** Nothing listens on this port. */
const NO_POSTGRES = 'postgres://postgres@127.0.0.1:1/test';
const NOTHING_LOCAL = { localPostgres: NO_POSTGRES, localMysql: 'mysql://root@127.0.0.1:1/' };

const installed = installedPrograms();
const noPrograms = 'missing' in installed ? `no PostgreSQL can be started: ${installed.missing}` : undefined;

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-servers-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function directoryOf(url: string): Promise<string> {
  return dirname(String(await query(url, 'show data_directory')));
}

function testServers(): TestServers {
  const servers = new TestServers();
  onTestFinished(() => servers.close());
  return servers;
}

async function query(url: string, text: string): Promise<unknown> {
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: 2000 });
  try {
    await client.connect();
    return (await client.query({ text, rowMode: 'array' })).rows.flat()[0];
  } finally {
    await client.end().catch(() => {});
  }
}

describe('the environment variables', () => {
  it('are rejected if they are invalid or conflict', async () => {
    const find = (env: Record<string, string>) => testServers().find({ env, ...NOTHING_LOCAL });
    await expect(find({ HOLDFAST_TEST_POSTGRES: 'docker' })).rejects.toThrow(
      'HOLDFAST_TEST_POSTGRES must be "throwaway", but is "docker"',
    );
    const two = { HOLDFAST_TEST_POSTGRES: 'throwaway', HOLDFAST_TEST_POSTGRES_URL: NO_POSTGRES };
    await expect(find(two)).rejects.toThrow('Unset one of them');
  });

  it('are not ignored when their server is unreachable', async () => {
    const found = testServers().find({ env: { HOLDFAST_TEST_POSTGRES_URL: NO_POSTGRES }, ...NOTHING_LOCAL });
    await expect(found).rejects.toThrow(/Cannot connect to the server in HOLDFAST_TEST_POSTGRES_URL.*ECONNREFUSED/);
  });
});

describe('a throwaway server', () => {
  it(
    'starts if no server is running, passes conformance tests, and is removed after the run',
    SLOW,
    async ({ skip }) => {
      skip(noPrograms !== undefined, noPrograms);
      const servers = testServers();
      const { note } = await servers.find({ env: {}, ...NOTHING_LOCAL });
      expect(note).toMatch(
        /^PostgreSQL \d.* started for this run; no MySQL or MariaDB: nothing listens at 127\.0\.0\.1:1/,
      );
      const { HOLDFAST_TEST_POSTGRES_URL: url = '', HOLDFAST_TEST_POSTGRES_PROGRAMS: programs = '' } =
        servers.environment;
      expect(await query(url, 'show fsync')).toBe('on');
      expect(existsSync(join(programs, 'initdb'))).toBe(true);

      // Runs part of the conformance suite with the environment that the unit step would get.
      const results = conformance({ ...servers.environment }, '(dedupe|the order of jobs|redrive) ');
      expect(results.length).toBeGreaterThan(10);
      expect(results.filter(({ outcome }) => outcome === 'failed')).toEqual([]);
      expect(results[0]?.name).toContain(`the PostgreSQL store on ${await query(url, 'show server_version')}`);

      const directory = await directoryOf(url);
      await servers.close();
      await expect(query(url, 'select 1')).rejects.toThrow('ECONNREFUSED');
      expect(existsSync(directory)).toBe(false);
    },
  );

  it('starts when HOLDFAST_TEST_POSTGRES asks for it', SLOW, async ({ skip }) => {
    skip(noPrograms !== undefined, noPrograms);
    const { note } = await testServers().find({ ...NOTHING_LOCAL, env: { HOLDFAST_TEST_POSTGRES: 'throwaway' } });
    expect(note).toMatch(/^PostgreSQL \d.* started for this run/);
  });

  it('stops when the test run is killed', SLOW, async ({ skip }) => {
    skip(noPrograms !== undefined, noPrograms);
    const hold = join(import.meta.dirname, 'throwaway-postgres', 'hold.mjs');
    const run = spawn(process.execPath, [hold], { stdio: ['ignore', 'pipe', 'inherit'] });
    onTestFinished(() => void run.kill('SIGKILL'));
    const [url] = await once(createInterface({ input: run.stdout }), 'line');
    const directory = await directoryOf(url);
    run.kill('SIGKILL');
    await vi.waitFor(() => expect(existsSync(directory)).toBe(false), WITHIN);
    await expect(query(url, 'select 1')).rejects.toThrow('ECONNREFUSED');
  });

  it('finds its programs in PATH, then through pg_config, then in the newest Debian version', () => {
    const [debian, client] = [emptyFolder(), emptyFolder()];
    const [old, newest] = [join(debian, '9.6', 'bin'), join(debian, '17', 'bin')];
    for (const folder of [old, newest]) {
      mkdirSync(folder, { recursive: true });
      for (const program of ['initdb', 'pg_ctl', 'postgres']) writeFileSync(join(folder, program), '');
    }
    writeFileSync(join(client, 'initdb'), '');
    expect(installedPrograms({ path: client, debian })).toEqual({ folder: newest });
    writeFileSync(join(client, 'pg_config'), `#!/bin/sh\necho '${old}'`, { mode: 0o755 });
    expect(installedPrograms({ path: client, debian })).toEqual({ folder: old });
    expect(installedPrograms({ path: client + delimiter + newest, debian })).toEqual({ folder: newest });
  });

  it('explains how to install PostgreSQL if it is missing', async () => {
    const path = emptyFolder();
    const started = ThrowawayPostgres.start(installedPrograms({ path, debian: join(path, 'absent') }));
    await expect(started).rejects.toThrow(NoThrowawayPostgresError);
    await expect(started).rejects.toThrow('apt-get install postgresql');
  });

  it('fails with a reason and leaves no files if its programs cannot run', async () => {
    const folder = emptyFolder();
    vi.stubEnv('TMPDIR', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const started = ThrowawayPostgres.start({ folder });
    await expect(started).rejects.toThrow(NoThrowawayPostgresError);
    await expect(started).rejects.toThrow(`spawn ${join(folder, 'initdb')}`);
    expect(readdirSync(folder)).toEqual([]);
  });
});

/** Runs the matching conformance tests in a separate Vitest process. */
function conformance(environment: Readonly<Record<string, string>>, names: string): TestResult[] {
  const file = join(emptyFolder(), 'results.json');
  const reporter = `--reporter=${join(import.meta.dirname, 'vitest-reporter.mjs')}`;
  const suite = ['--project', 'store-postgres', 'packages/store-postgres/test/conformance.test.ts', '-t', names];
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [join(root, 'node_modules', 'vitest', 'vitest.mjs'), 'run', reporter, ...suite],
    { cwd: root, encoding: 'utf8', env: { ...process.env, ...environment, TEST_RESULTS_FILE: file } },
  );
  expect(existsSync(file), stdout + stderr).toBe(true);
  return JSON.parse(readFileSync(file, 'utf8')).tests;
}
