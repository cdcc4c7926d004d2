import { readFileSync } from 'node:fs';
import pg from 'pg';
import { parseStat, serverMicroseconds } from '../../runner/process-usage.js';

/** The resources used per job. `server` is undefined if the server is on another machine. */
export interface JobCosts {
  /** CPU time in microseconds. */
  readonly application: number;
  readonly server: number | undefined;
  readonly walBytes: number;
}

interface Reading {
  readonly application: number;
  readonly server: number | undefined;
  readonly walBytes: number;
}

/** Measures the CPU time and write-ahead log that PostgreSQL uses, including any work for other clients. */
export class CostMeter {
  readonly #client: pg.Client;
  #server: number | undefined;

  private constructor(client: pg.Client) {
    this.#client = client;
  }

  static async connect(connectionString: string): Promise<CostMeter> {
    const meter = new CostMeter(new pg.Client({ connectionString }));
    await meter.#client.connect();
    const { rows } = await meter.#client.query<{ pid: number }>('select pg_backend_pid() as pid');
    meter.#server = parentOf(rows[0]?.pid ?? 0);
    return meter;
  }

  async measure(jobs: number, act: () => Promise<void>): Promise<JobCosts> {
    const before = await this.#read();
    await act();
    const after = await this.#read();
    const aJob = (from: number, to: number) => (to - from) / jobs;
    const { server } = before;
    return {
      application: aJob(before.application, after.application),
      server: server === undefined || after.server === undefined ? undefined : aJob(server, after.server),
      walBytes: aJob(before.walBytes, after.walBytes),
    };
  }

  close(): Promise<void> {
    return this.#client.end();
  }

  async #read(): Promise<Reading> {
    const text = "select pg_current_wal_insert_lsn() - '0/0' as bytes";
    const { rows } = await this.#client.query<{ bytes: string }>(text);
    const { user, system } = process.cpuUsage();
    const server = this.#server === undefined ? undefined : settledMicroseconds(this.#server);
    return { application: user + system, server, walBytes: Number(rows[0]?.bytes) };
  }
}

/** Returns the postmaster's pid if the backend runs on this machine. */
function parentOf(backend: number): number | undefined {
  try {
    const line = readFileSync(`/proc/${backend}/stat`, 'utf8');
    return line.includes('(postgres)') ? parseStat(line).parent : undefined;
  } catch {
    return undefined;
  }
}

/** Retries, because the reading fails if a backend exits during it. */
function settledMicroseconds(pid: number): number | undefined {
  for (let look = 0; look < 10; look++) {
    const microseconds = serverMicroseconds(pid);
    if (microseconds !== undefined) return microseconds;
  }
  return undefined;
}
