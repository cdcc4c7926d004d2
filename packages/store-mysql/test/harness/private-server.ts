import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { freePort } from '@holdfast/store-tests';
import mysql from 'mysql2/promise';

export const NO_SERVER = 'no mariadbd and mariadb-install-db in PATH or /usr/sbin';

/** A MariaDB server that belongs to one test file, which can restart it with other settings. */
export class PrivateServer {
  readonly directory: string;
  readonly port: number;
  readonly #program: string;
  #process: ChildProcess | undefined;

  /** @returns a server that is not running yet, or `undefined` if MariaDB is not installed */
  static async create(): Promise<PrivateServer | undefined> {
    const [program, installer] = [findProgram('mariadbd'), findProgram('mariadb-install-db')];
    if (program === undefined || installer === undefined) return undefined;
    const server = new PrivateServer(await mkdtemp(join(tmpdir(), 'holdfast-server-')), await freePort(), program);
    const root = '--auth-root-authentication-method=normal';
    await promisify(execFile)(installer, [...server.#commonArguments, root, '--skip-test-db']);
    process.once('exit', server.#kill);
    return server;
  }

  private constructor(directory: string, port: number, program: string) {
    this.directory = directory;
    this.port = port;
    this.#program = program;
  }

  /** Stops the server first if it is running. */
  async start(...settings: string[]): Promise<void> {
    await this.#stop();
    const log = join(this.directory, 'server.log');
    const address = [`--port=${this.port}`, '--bind-address=127.0.0.1', `--socket=${this.#socket}`];
    const child = spawn(this.#program, [...this.#commonArguments, ...address, `--log-error=${log}`, ...settings], {
      stdio: 'ignore',
    });
    this.#process = child;
    while ((await this.query('select 1').catch(() => undefined)) === undefined) {
      if (child.exitCode !== null) throw new Error(`MariaDB did not start:\n${readFileSync(log, 'utf8')}`);
      await sleep(50);
    }
  }

  /** Runs SQL as root, through the socket. */
  async query<Row>(text: string): Promise<Row[]> {
    const connection = await mysql.createConnection({
      socketPath: this.#socket,
      user: 'root',
      multipleStatements: true,
    });
    try {
      return (await connection.query(text))[0] as Row[];
    } finally {
      await connection.end();
    }
  }

  /** Returns the SQL that restores a database. */
  async dump(database: string): Promise<string> {
    const options = ['--no-defaults', `--socket=${this.#socket}`, '--user=root', '--single-transaction'];
    return (await promisify(execFile)('mariadb-dump', [...options, '--databases', database])).stdout;
  }

  async close(): Promise<void> {
    process.off('exit', this.#kill);
    await this.#stop('SIGKILL');
    await rm(this.directory, { recursive: true, force: true });
  }

  get #socket(): string {
    return join(this.directory, 'socket');
  }

  get #commonArguments(): string[] {
    const user = process.getuid?.() === 0 ? ['--user=root'] : [];
    // A server that starts deletes the temporary tables that it finds, so it must not share their directory.
    const directories = [`--datadir=${join(this.directory, 'data')}`, `--tmpdir=${this.directory}`];
    return ['--no-defaults', ...directories, '--innodb-log-file-size=8M', ...user];
  }

  async #stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    if (this.#process?.kill(signal)) await once(this.#process, 'exit');
    this.#process = undefined;
  }

  readonly #kill = (): void => {
    this.#process?.kill('SIGKILL');
  };
}

function findProgram(name: string): string | undefined {
  const directories = [...(process.env.PATH ?? '').split(delimiter), '/usr/sbin'];
  return directories.map((directory) => join(directory, name)).find((path) => existsSync(path));
}
