// Finds the database servers for a test run: those set in the environment, or else local ones. If there is no
// PostgreSQL, it starts a temporary server.
import { NoThrowawayPostgresError, ThrowawayPostgres } from './throwaway-postgres/server.mjs';

const POSTGRES_URL = 'HOLDFAST_TEST_POSTGRES_URL';
const POSTGRES_CHOICE = 'HOLDFAST_TEST_POSTGRES';
const POSTGRES_PROGRAMS = 'HOLDFAST_TEST_POSTGRES_PROGRAMS';
const MYSQL_URL = 'HOLDFAST_TEST_MYSQL_URL';

/** The tests use the same defaults when they run without these scripts. */
const LOCAL_POSTGRES = 'postgres://postgres@127.0.0.1:5432/test';
const LOCAL_MYSQL = 'mysql://root@127.0.0.1:3306/';
const CONNECT_TIMEOUT_MS = 2000;

/**
 * @typedef {object} SearchOptions
 * @property {Readonly<Record<string, string | undefined>>} [env]
 * @property {string} [localPostgres]
 * @property {string} [localMysql]
 */

export class TestServers {
  /** @type {ThrowawayPostgres | undefined} */
  #throwaway;

  /** @type {Readonly<Record<string, string>>} */
  #environment = {};

  /** Environment variables for the test runners. */
  get environment() {
    return this.#environment;
  }

  /**
   * @param {SearchOptions} [options]
   * @returns {Promise<import('./plan.mjs').StepOutcome>}
   */
  async find({ env = process.env, localPostgres = LOCAL_POSTGRES, localMysql = LOCAL_MYSQL } = {}) {
    const found = [await this.#findPostgres(env, localPostgres), await findMysql(env, localMysql)];
    return { passed: true, note: found.join('; ') };
  }

  async close() {
    await this.#throwaway?.close();
    this.#throwaway = undefined;
    this.#environment = {};
  }

  /**
   * @param {Readonly<Record<string, string | undefined>>} env
   * @param {string} local
   * @returns {Promise<string>} A description for the summary.
   */
  async #findPostgres(env, local) {
    const isForced = isThrowawayForced(env);
    const server = isForced
      ? undefined
      : await reachableServer(env[POSTGRES_URL], local, postgresVersion, POSTGRES_URL);
    if (server !== undefined) return `PostgreSQL ${server.version} at ${hostOf(server.url)}`;
    const missing = await this.#startThrowaway();
    if (missing === undefined) return `PostgreSQL ${this.#throwaway?.version} started for this run`;
    if (isForced) throw new Error(`${POSTGRES_CHOICE}=throwaway is set, but PostgreSQL cannot be started: ${missing}`);
    return `no PostgreSQL: nothing listens at ${hostOf(local)}, ${POSTGRES_URL} is not set, and it cannot be started: ${missing}`;
  }

  /** @returns {Promise<string | undefined>} The reason, if no server could be started. */
  async #startThrowaway() {
    try {
      this.#throwaway = await ThrowawayPostgres.start();
    } catch (error) {
      if (error instanceof NoThrowawayPostgresError) return error.message;
      throw error;
    }
    this.#environment = { [POSTGRES_URL]: this.#throwaway.url, [POSTGRES_PROGRAMS]: this.#throwaway.programs };
    return undefined;
  }
}

/** @param {Readonly<Record<string, string | undefined>>} env */
function isThrowawayForced(env) {
  const choice = env[POSTGRES_CHOICE];
  if (choice === undefined || choice === '') return false;
  if (choice !== 'throwaway') {
    throw new Error(
      `${POSTGRES_CHOICE} must be "throwaway", but is "${choice}". To use an existing server, set ${POSTGRES_URL}.`,
    );
  }
  if (env[POSTGRES_URL] === undefined) return true;
  throw new Error(`${POSTGRES_CHOICE} and ${POSTGRES_URL} are both set. Unset one of them.`);
}

/**
 * A run uses either MySQL or MariaDB, so the description also says which one is not tested.
 *
 * @param {Readonly<Record<string, string | undefined>>} env
 * @param {string} local
 */
async function findMysql(env, local) {
  const server = await reachableServer(env[MYSQL_URL], local, mysqlVersion, MYSQL_URL);
  if (server === undefined) {
    return `no MySQL or MariaDB: nothing listens at ${hostOf(local)}, and ${MYSQL_URL} is not set`;
  }
  const [kind, other] = server.version.includes('MariaDB') ? ['MariaDB', 'MySQL'] : ['MySQL', 'MariaDB'];
  return `${kind} ${server.version} at ${hostOf(server.url)}; to test ${other} instead, set ${MYSQL_URL}`;
}

/**
 * @param {string | undefined} named
 * @param {string} local
 * @param {(url: string) => Promise<string>} queryVersion
 * @param {string} variable
 * @returns {Promise<{ readonly url: string, readonly version: string } | undefined>}
 */
async function reachableServer(named, local, queryVersion, variable) {
  const url = named ?? local;
  try {
    return { url, version: await queryVersion(url) };
  } catch (error) {
    if (named === undefined) return undefined;
    throw new Error(`Cannot connect to the server in ${variable}: ${error}`, { cause: error });
  }
}

/** @param {string} url */
async function postgresVersion(url) {
  const { default: pg } = await import('pg');
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
  try {
    await client.connect();
    const { rows } = await client.query('show server_version');
    return rows[0].server_version;
  } finally {
    await client.end().catch(() => {});
  }
}

/** @param {string} url */
async function mysqlVersion(url) {
  const { createConnection } = await import('mysql2/promise');
  const connection = await createConnection({ uri: url, connectTimeout: CONNECT_TIMEOUT_MS });
  try {
    const [rows] = await connection.query('select version() as version');
    return /** @type {{ version: string }[]} */ (rows)[0]?.version ?? 'unknown';
  } finally {
    await connection.end();
  }
}

/**
 * Returns the host and port, without credentials.
 *
 * @param {string} url
 */
function hostOf(url) {
  return new URL(url).host;
}
