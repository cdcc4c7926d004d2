// The socket through which processes reach the owner of a log. On Unix it is a file in the `processes` folder, whose
// permissions protect it. Windows has named pipes instead, outside any folder, so there the folder holds the pipe's
// name and a secret.

import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import {
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { codeOf } from '../log/disk/system-error.js';

const IS_WINDOWS = process.platform === 'win32';
const SOCKET_NAME = 'socket';
const ADDRESS_NAME = 'address';
const PIPE_PREFIX = '\\\\.\\pipe\\holdfast-';
/** The system's limit is 104 to 108 bytes, and Node silently truncates a longer path. */
const SOCKET_PATH_BYTES_MAX = 100;
const DESCRIPTORS = '/proc/self/fd';
const CONNECTIONS_MAX = 1024;

/** A path that the system accepts for a socket. It is valid until `release`. */
interface SocketPath {
  readonly path: string;
  release(): void;
}

export interface LocalConnection {
  /** Still connecting. It emits `error` if nobody listens. */
  readonly socket: Socket;
  readonly secret: string | undefined;
}

/** Removes the address of a previous owner. Only the holder of the ownership lock may call this. */
export function removeAddress(folder: string): void {
  try {
    // `rmSync` would call `lstat`, and after a `stat` of a socket Node resolves imports without following links.
    unlinkSync(join(folder, IS_WINDOWS ? ADDRESS_NAME : SOCKET_NAME));
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
}

/**
 * Listens until the thread ends. Only the holder of the ownership lock may call this, after `removeAddress`.
 * @returns A check for the secret that a connection presents.
 */
export async function listenLocally(
  folder: string,
  onConnection: (socket: Socket) => void,
  setOwner: (path: string) => void,
): Promise<(secret: string | undefined) => boolean> {
  if (IS_WINDOWS) {
    const [name, secret] = [randomBytes(16).toString('hex'), randomBytes(32).toString('hex')];
    await listen(PIPE_PREFIX + name, onConnection);
    writeFileSync(join(folder, ADDRESS_NAME), `${name} ${secret}\n`, { mode: 0o600 });
    return (given) => given !== undefined && isSame(Buffer.from(given), Buffer.from(secret));
  }
  const short = socketPath(folder);
  try {
    await listen(short.path, onConnection);
  } finally {
    // When the thread ends, Node unlinks this path. A descriptor in it must not refer to another folder by then.
    if (!short.path.startsWith(DESCRIPTORS)) short.release();
  }
  setOwner(join(folder, SOCKET_NAME));
  process.once('exit', () => removeAddress(folder));
  return () => true;
}

/** Starts to connect to the owner. Returns `undefined` if it has not published its address. */
export function connectLocally(folder: string): LocalConnection | undefined {
  if (IS_WINDOWS) {
    const [, name, secret] = /^([0-9a-f]+) ([0-9a-f]+)\n$/.exec(readAddress(folder)) ?? [];
    return name === undefined ? undefined : { socket: connect({ path: PIPE_PREFIX + name }), secret };
  }
  if (!existsSync(join(folder, SOCKET_NAME))) return undefined;
  const short = socketPath(folder);
  try {
    // The system call is made before `connect` returns.
    return { socket: connect({ path: short.path }), secret: undefined };
  } finally {
    short.release();
  }
}

async function listen(path: string, onConnection: (socket: Socket) => void): Promise<void> {
  const server = createServer(onConnection);
  server.maxConnections = CONNECTIONS_MAX;
  // Without `exclusive`, a worker of Node's cluster module would ask its primary process to listen.
  await once(server.listen({ path, exclusive: true }), 'listening');
  // A failed accept, as when descriptors run out, affects only that connection, and its process tries again.
  server.on('error', () => {});
}

/** Reaches a folder with a long path through an open descriptor (Linux) or a temporary symbolic link. */
function socketPath(folder: string): SocketPath {
  const path = join(folder, SOCKET_NAME);
  if (Buffer.byteLength(path) <= SOCKET_PATH_BYTES_MAX) return { path, release: () => {} };
  if (existsSync(DESCRIPTORS)) {
    const descriptor = openSync(folder, 'r');
    return { path: `${DESCRIPTORS}/${descriptor}/${SOCKET_NAME}`, release: () => closeSync(descriptor) };
  }
  const temporary = mkdtempSync(join(Buffer.byteLength(tmpdir()) < 70 ? tmpdir() : '/tmp', 'holdfast-'));
  symlinkSync(folder, join(temporary, 'd'));
  const release = (): void => rmSync(temporary, { recursive: true, force: true });
  return { path: join(temporary, 'd', SOCKET_NAME), release };
}

function readAddress(folder: string): string {
  try {
    return readFileSync(join(folder, ADDRESS_NAME), 'latin1');
  } catch {
    return '';
  }
}

function isSame(one: Buffer, other: Buffer): boolean {
  return one.length === other.length && timingSafeEqual(one, other);
}
