import { execFile, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { access, chown, mkdtemp, readdir, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import { freePort } from '@holdfast/store-tests';

const run = promisify(execFile);
const SERVER_USERS = ['postgres', 'nobody'];
const DEBIAN = '/usr/lib/postgresql';

export const NO_CLUSTER = `no initdb in PATH or ${DEBIAN}, or running as root without a user named ${SERVER_USERS.join(' or ')}`;

/** The system user that runs a server. */
export interface Identity {
  readonly uid?: number;
  readonly gid?: number;
}

/** A PostgreSQL server that belongs to one test, which can configure, stop and restart it. */
export class PrivateCluster {
  readonly directory: string;
  readonly port: number;
  readonly #bin: string;
  readonly #identity: Identity;
  #settings: readonly string[] = [];

  /**
   * @param prepare writes files into the data directory before the server starts
   * @returns `undefined` if this machine cannot run a server
   */
  static async start(
    settings: readonly string[] = [],
    prepare: (directory: string, identity: Identity) => Promise<void> = async () => {},
  ): Promise<PrivateCluster | undefined> {
    const [bin, identity] = [await binaries(), serverIdentity()];
    if (bin === undefined || identity === undefined) return undefined;
    const directory = await serverDirectory(identity);
    const cluster = new PrivateCluster(directory, await freePort(), bin, identity);
    await cluster.#run('initdb', '-A', 'trust', '-U', 'postgres', '-E', 'UTF8', '--locale=C', '--no-sync');
    process.once('exit', cluster.#atExit);
    await prepare(directory, identity);
    await cluster.up(settings);
    return cluster;
  }

  private constructor(directory: string, port: number, bin: string, identity: Identity) {
    this.directory = directory;
    this.port = port;
    this.#bin = bin;
    this.#identity = identity;
  }

  get url(): string {
    return `postgres://postgres@127.0.0.1:${this.port}/postgres`;
  }

  /** Starts or restarts the server. */
  async up(settings = this.#settings): Promise<void> {
    this.#settings = settings;
    const all = [`port=${this.port}`, 'listen_addresses=127.0.0.1', 'unix_socket_directories=', ...settings];
    const options = all.map((setting) => `-c '${setting}'`).join(' ');
    await this.#run('pg_ctl', '-w', '-l', join(this.directory, 'server.log'), '-o', options, 'start');
  }

  /** Returns a base backup that `up` starts as a standby of this server. */
  async standby(): Promise<PrivateCluster> {
    const copy = new PrivateCluster(await serverDirectory(this.#identity), await freePort(), this.#bin, this.#identity);
    await this.runClient('pg_basebackup', '-D', copy.directory, '--checkpoint=fast', '--no-sync', '-R');
    process.once('exit', copy.#atExit);
    return copy;
  }

  async runClient(program: string, ...programArguments: string[]): Promise<void> {
    await run(join(this.#bin, program), [`--dbname=${this.url}`, ...programArguments], this.#identity);
  }

  /** Crashes the server. Unlike in a power loss, the operating system's buffers survive. */
  async down(): Promise<void> {
    await this.#run('pg_ctl', '-w', '-m', 'immediate', 'stop');
  }

  async close(): Promise<void> {
    process.off('exit', this.#atExit);
    await this.down().catch(() => {});
    await rm(this.directory, { recursive: true, force: true });
  }

  async #run(program: string, ...programArguments: string[]): Promise<void> {
    await run(join(this.#bin, program), ['-D', this.directory, ...programArguments], this.#identity);
  }

  readonly #atExit = (): void => {
    const stop = ['-D', this.directory, '-m', 'immediate', 'stop'];
    spawnSync(join(this.#bin, 'pg_ctl'), stop, { ...this.#identity, stdio: 'ignore' });
  };
}

/** Finds the server programs, preferring those of the test run's own server. Debian installs them outside PATH. */
async function binaries(): Promise<string | undefined> {
  const versions = await readdir(DEBIAN).catch(() => []);
  const directories = [
    ...(process.env.HOLDFAST_TEST_POSTGRES_PROGRAMS ?? '').split(delimiter),
    ...(process.env.PATH ?? '').split(delimiter),
    ...versions.sort().map((version) => join(DEBIAN, version, 'bin')),
  ];
  for (const directory of directories.filter((name) => name !== '')) {
    const isThere = await access(join(directory, 'initdb')).then(
      () => true,
      () => false,
    );
    // PATH may have links to only some of the programs.
    if (isThere) return dirname(await realpath(join(directory, 'initdb')));
  }
  return undefined;
}

/** PostgreSQL does not run as root, so root uses the `postgres` or `nobody` user. */
export function serverIdentity(): Identity | undefined {
  if (process.getuid?.() !== 0) return {};
  const users = readFileSync('/etc/passwd', 'utf8').split('\n');
  const lines = SERVER_USERS.flatMap((name) => users.find((user) => user.startsWith(`${name}:`)) ?? []);
  const [, , uid, gid] = lines[0]?.split(':') ?? [];
  return uid === undefined || gid === undefined ? undefined : { uid: Number(uid), gid: Number(gid) };
}

/** Creates a temporary directory owned by the server's user. */
export async function serverDirectory({ uid, gid }: Identity): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'holdfast-server-'));
  if (uid !== undefined) await chown(directory, uid, gid ?? uid);
  return directory;
}
