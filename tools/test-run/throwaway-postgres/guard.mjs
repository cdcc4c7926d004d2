// Runs a temporary PostgreSQL server until standard input closes, which happens even if the parent is killed. Prints
// one line of JSON with the server's URL or the reason for the failure.
//   node guard.mjs <folder of the PostgreSQL programs>
import { execFile } from 'node:child_process';
import { chown, mkdtemp, readFile, rm } from 'node:fs/promises';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import pg from 'pg';

/**
 * @typedef {{ readonly uid?: number, readonly gid?: number }} Identity The user that runs the server.
 *
 * @typedef {object} Place
 * @property {string} directory Contains everything that the server writes, and is removed afterwards.
 * @property {string} programs
 * @property {string} data
 * @property {Identity} identity
 */

const PROGRAM_TIMEOUT_MS = 60_000;
const USERS = ['postgres', 'nobody'];

/** @type {Promise<void>} */
const runIsOver = new Promise((resolve) => {
  process.stdin.resume().once('close', resolve);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => resolve());
});
// The parent may have exited already.
process.stdout.on('error', () => {});

await serve(process.argv[2] ?? '');
process.exit();

/** @param {string} programs */
async function serve(programs) {
  const directory = await mkdtemp(join(tmpdir(), 'holdfast-postgres-'));
  const failed = await serveIn(directory, programs).then(
    () => undefined,
    (error) => reasonOf(error, join(directory, 'data', 'server.log')),
  );
  await rm(directory, { recursive: true, force: true });
  if (failed !== undefined) reply({ failed });
}

/**
 * @param {string} directory
 * @param {string} programs
 */
async function serveIn(directory, programs) {
  const place = await prepare(directory, programs);
  try {
    reply(await start(place));
    await runIsOver;
  } finally {
    // The data is discarded, so a clean shutdown is unnecessary.
    await run(place, 'pg_ctl', '-w', '-m', 'immediate', 'stop').catch(() => {});
  }
}

/** @param {object} line */
function reply(line) {
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

/**
 * @param {string} directory
 * @param {string} programs
 * @returns {Promise<Place>}
 */
async function prepare(directory, programs) {
  const identity = await serverIdentity();
  if (identity.uid !== undefined && identity.gid !== undefined) await chown(directory, identity.uid, identity.gid);
  return { directory, programs, data: join(directory, 'data'), identity };
}

/** @param {Place} place */
async function start(place) {
  await run(place, 'initdb', '-A', 'trust', '-U', 'postgres', '-E', 'UTF8', '--locale=C');
  const port = await freePort();
  const settings = [`port=${port}`, 'listen_addresses=127.0.0.1', 'unix_socket_directories='];
  const options = settings.map((setting) => `-c ${setting}`).join(' ');
  await run(place, 'pg_ctl', '-w', '-l', join(place.data, 'server.log'), '-o', options, 'start');
  const server = `postgres://postgres@127.0.0.1:${port}`;
  const client = new pg.Client({ connectionString: `${server}/postgres` });
  await client.connect();
  await client.query('create database test');
  const { rows } = await client.query('show server_version');
  await client.end();
  return { url: `${server}/test`, version: rows[0].server_version, programs: place.programs };
}

/**
 * PostgreSQL cannot run as root, so root runs it as an unprivileged user.
 *
 * @returns {Promise<Identity>}
 */
async function serverIdentity() {
  if (process.getuid?.() !== 0) return {};
  const users = (await readFile('/etc/passwd', 'utf8')).split('\n').map((line) => line.split(':'));
  for (const name of USERS) {
    const [, , uid, gid] = users.find(([user]) => user === name) ?? [];
    if (uid !== undefined && gid !== undefined) return { uid: Number(uid), gid: Number(gid) };
  }
  throw new Error(`PostgreSQL cannot run as root, and there is no user ${USERS.join(' or ')} to run it as`);
}

/**
 * @param {Place} place
 * @param {string} program
 * @param {readonly string[]} programArguments
 */
async function run({ programs, data, directory, identity }, program, ...programArguments) {
  await promisify(execFile)(join(programs, program), ['-D', data, ...programArguments], {
    ...identity,
    cwd: directory,
    timeout: PROGRAM_TIMEOUT_MS,
  });
}

/**
 * @param {unknown} error
 * @param {string} log
 */
async function reasonOf(error, log) {
  const { message, stderr = '' } = /** @type {Error & { stderr?: string }} */ (error);
  const logText = await readFile(log, 'utf8').catch(() => '');
  return [message, stderr, logText]
    .map((text) => text.trim())
    .join('\n')
    .trim();
}

/** @returns {Promise<number>} */
async function freePort() {
  const server = net.createServer();
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)));
  const address = /** @type {net.AddressInfo} */ (server.address());
  await new Promise((resolve) => server.close(resolve));
  return address.port;
}
