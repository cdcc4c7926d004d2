import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { database } from '../../runner/databases.js';
import type { ServerAddress } from './compared-queue.js';
import type { Entrant } from './entrant.js';
import type { RunRequest, RunResult } from './run-workload.js';
import type { PostgresServer } from './servers/postgres-server.js';
import { startRedis } from './servers/redis-server.js';
import { killOnExit } from './servers/server-process.js';

const script = fileURLToPath(new URL('./run-workload.js', import.meta.url));

export interface RunPlan {
  readonly entrant: Entrant;
  readonly workload: string;
  readonly scale: number;
  readonly node: string;
  /** The run is killed after this time. */
  readonly secondsMax: number;
  /** Set if the queue needs PostgreSQL. */
  readonly postgres: PostgresServer | undefined;
  /** The URL of a MySQL or MariaDB server. */
  readonly mysql: string;
}

/** Runs one workload in a new process, with its own directory and server or database, and removes them afterwards. */
export async function runOnce(plan: RunPlan): Promise<RunResult> {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-peers-'));
  try {
    const server = await openServer(plan, directory);
    try {
      return await runProcess(plan, directory, server?.address);
    } finally {
      await server?.end();
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

interface OpenServer {
  readonly address: ServerAddress;
  end(): Promise<void>;
}

export async function openServer(
  { entrant, postgres, mysql }: Omit<RunPlan, 'workload'>,
  directory: string,
): Promise<OpenServer | undefined> {
  switch (entrant.server?.kind) {
    case undefined:
      return undefined;
    case 'postgres': {
      const { drop, ...address } = await postgres!.createDatabase();
      return { address, end: drop };
    }
    case 'mysql': {
      const schema = `holdfast_peers_${process.pid}`;
      const address = { port: Number(new URL(mysql).port || 3306), url: mysql, schema };
      return { address, end: () => database('mysql', mysql).drop(schema) };
    }
    case 'redis': {
      const { end, ...address } = await startRedis(directory, entrant.server.appendFsync);
      return { address, end };
    }
  }
}

async function runProcess(plan: RunPlan, directory: string, server: ServerAddress | undefined): Promise<RunResult> {
  const { entrant, workload, scale, node, secondsMax } = plan;
  const order: RunRequest = {
    entrant: entrant.name,
    workload,
    scale,
    directory,
    ...(server === undefined ? {} : { server }),
  };
  const run = spawn(node, ['--expose-gc', '--enable-source-maps', script, JSON.stringify(order)], {
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: secondsMax * 1000,
    killSignal: 'SIGKILL',
  });
  killOnExit(run);
  let stdout = '';
  let stderr = '';
  run.stdout.on('data', (bytes: Buffer) => {
    stdout += bytes.toString();
  });
  run.stderr.on('data', (bytes: Buffer) => {
    stderr = (stderr + bytes.toString()).slice(-4000);
  });
  const [code, signal] = await once(run, 'close');
  if (code === 0) return JSON.parse(stdout.trim().split('\n').at(-1)!) as RunResult;
  throw new Error(signal === null ? reasonIn(stderr) : `The run was killed after ${secondsMax} s.`);
}

/** Picks the most informative line from a failed process's stderr. */
function reasonIn(stderr: string): string {
  const lines = stderr.split('\n').map((line) => line.trim());
  return (
    lines.find((line) => /^(Uncaught )?\w*Error\b/.test(line)) ??
    lines.filter((line) => line !== '').at(-1) ??
    'The run failed without any output.'
  );
}
