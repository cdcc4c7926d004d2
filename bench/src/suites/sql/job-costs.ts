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

  /** Returns the function to call when the jobs are done. */
  async start(jobs: number): Promise<() => Promise<JobCosts>> {
    const before = await this.#read();
    return async () => {
      const after = await this.#read();
      const isServerKnown = before.server !== undefined && after.server !== undefined;
      return {
        application: (after.application - before.application) / jobs,
        server: isServerKnown ? (after.server - before.server) / jobs : undefined,
        walBytes: (after.walBytes - before.walBytes) / jobs,
      };
    };
  }

  close(): Promise<void> {
    return this.#client.end();
  }

  async #read(): Promise<JobCosts> {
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
  for (let attempt = 0; attempt < 10; attempt++) {
    const microseconds = serverMicroseconds(pid);
    if (microseconds !== undefined) return microseconds;
  }
  return undefined;
}
