import { execFileSync } from 'node:child_process';
import { chownSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { queryPostgres } from '../../runner/databases.js';
import type { ServerAddress } from '../compared-queue.js';
import { findCommand } from './find-command.js';
import { freePort, startServer } from './server-process.js';

const DEBIAN_FOLDER = '/usr/lib/postgresql';

export interface PostgresServer {
  /** Creates an empty database for one run. */
  createDatabase(): Promise<ServerAddress & { drop(): Promise<void> }>;
  end(): Promise<void>;
}

/** Debian does not put the server programs in PATH. */
export function postgresCommand(): string | undefined {
  const versions = existsSync(DEBIAN_FOLDER) ? readdirSync(DEBIAN_FOLDER) : [];
  const newestFirst = versions.sort((a, b) => Number(b) - Number(a));
  return findCommand(
    'initdb',
    'POSTGRES_INITDB',
    newestFirst.map((version) => join(DEBIAN_FOLDER, version, 'bin')),
  );
}

/**
 * Starts a server with default settings, except that it accepts the connections of 16 worker processes. PostgreSQL
 * cannot run as root, so root runs it as the user `postgres`.
 */
export async function startPostgres(directory: string): Promise<PostgresServer> {
  const initdb = postgresCommand()!;
  const user = process.getuid?.() === 0 ? idsOf('postgres') : undefined;
  if (user !== undefined) chownSync(directory, user.uid, user.gid);
  const data = join(directory, 'data');
  execFileSync(initdb, ['-D', data, '-U', 'postgres', '--auth=trust', '--encoding=UTF8'], {
    ...user,
    cwd: directory,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const port = await freePort();
  const server = await startServer({
    command: initdb.replace(/initdb$/, 'postgres'),
    args: [
      '-D',
      data,
      '-p',
      String(port),
      '-c',
      'listen_addresses=127.0.0.1',
      '-c',
      'max_connections=500',
      '-c',
      `unix_socket_directories=${directory}`,
    ],
    port,
    directory,
    endSignal: 'SIGINT',
    ...(user === undefined ? {} : { user }),
  });
  const url = new URL(`postgres://postgres@127.0.0.1:${port}/postgres`);
  await untilReady(url.href);
  return serverAt(url, server.pid, server.end);
}

/** Uses an existing server. Its CPU time is not counted, because it may have other clients. */
export function externalPostgres(url: string): PostgresServer {
  return serverAt(new URL(url), undefined, async () => {});
}

function serverAt(url: URL, pid: number | undefined, end: () => Promise<void>): PostgresServer {
  let databases = 0;
  return {
    end,
    async createDatabase() {
      const name = `holdfast_peers_${process.pid}_${++databases}`;
      await queryPostgres(url.href, `create database ${name}`);
      const own = new URL(url);
      own.pathname = `/${name}`;
      const place = { port: Number(url.port || 5432), url: own.href, ...(pid === undefined ? {} : { pid }) };
      return { ...place, drop: async () => void (await queryPostgres(url.href, `drop database ${name} with (force)`)) };
    },
  };
}

/** PostgreSQL accepts TCP connections before it is ready for queries. */
async function untilReady(url: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await queryPostgres(url, 'select 1');
      return;
    } catch (error) {
      const isStarting = (error as { code?: string }).code === '57P03';
      if (!isStarting || attempt === 1000) throw error;
    }
  }
}

function idsOf(user: string): { uid: number; gid: number } {
  const id = (flag: string) => Number(execFileSync('id', [flag, user], { encoding: 'utf8' }));
  return { uid: id('-u'), gid: id('-g') };
}
