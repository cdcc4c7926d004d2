// A temporary PostgreSQL server, for machines that have it installed but not running.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { installedPrograms } from './programs.mjs';

/** PostgreSQL cannot be started on this machine. */
export class NoThrowawayPostgresError extends Error {}

/** Runs until `close` is called or this process exits. */
export class ThrowawayPostgres {
  /** @type {import('node:child_process').ChildProcess} */
  #guard;

  /** @readonly */
  url;

  /** @readonly */
  version;

  /**
   * The folder with `initdb` and `pg_ctl`.
   *
   * @readonly
   */
  programs;

  /**
   * @param {import('node:child_process').ChildProcess} guard
   * @param {{ readonly url: string, readonly version: string, readonly programs: string }} reply
   */
  constructor(guard, { url, version, programs }) {
    this.#guard = guard;
    this.url = url;
    this.version = version;
    this.programs = programs;
  }

  /**
   * Starts a server in a temporary directory, on a free port.
   *
   * @throws {NoThrowawayPostgresError}
   */
  static async start(programs = installedPrograms()) {
    if ('missing' in programs) throw new NoThrowawayPostgresError(programs.missing);
    // A separate process group keeps Ctrl-C from stopping the server before the tests have finished.
    const guard = spawn(process.execPath, [join(import.meta.dirname, 'guard.mjs'), programs.folder], {
      stdio: ['pipe', 'pipe', 'inherit'],
      detached: true,
      windowsHide: true,
    });
    const lines = createInterface({ input: guard.stdout });
    const [line] = await Promise.race([once(lines, 'line'), once(guard, 'close').then(() => ['{}'])]);
    const reply = JSON.parse(line);
    if (reply.url !== undefined) return new ThrowawayPostgres(guard, reply);
    throw new NoThrowawayPostgresError(reply.failed ?? 'the server process exited without any output');
  }

  /** Resolves when the server has stopped and its files are removed. */
  async close() {
    if (this.#guard.exitCode !== null || this.#guard.signalCode !== null) return;
    const ended = once(this.#guard, 'exit');
    this.#guard.stdin?.end();
    await ended;
  }
}
