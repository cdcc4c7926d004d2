import pg from 'pg';

/** A separate connection for inspecting a run's database. */
export class PostgresDatabase {
  readonly #client: pg.Client;

  private constructor(client: pg.Client) {
    this.#client = client;
  }

  static async connect(url: string): Promise<PostgresDatabase> {
    const client = new pg.Client({ connectionString: url });
    await client.connect();
    return new PostgresDatabase(client);
  }

  async serverVersion(): Promise<string> {
    const { rows } = await this.#client.query('show server_version');
    return `PostgreSQL ${String(rows[0].server_version).split(' ')[0]}`;
  }

  /** @param sql A query that returns one row with the columns `unfinished` and `failed`. */
  async counts(sql: string): Promise<{ unfinished: number; failed: number }> {
    const { rows } = await this.#client.query(sql);
    return { unfinished: Number(rows[0].unfinished), failed: Number(rows[0].failed) };
  }

  async close(): Promise<void> {
    await this.#client.end();
  }
}
