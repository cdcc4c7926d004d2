// The subset of the kernel's FUSE protocol (7.31, <linux/fuse.h>) that a loop device needs from its backing file.
import { execFileSync } from 'node:child_process';
import { openSync, read, writeSync } from 'node:fs';
import { constants } from 'node:os';
import { promisify } from 'node:util';

/**
 * @typedef {object} ServedFile
 * @property {number} size
 * @property {(position: number, length: number) => Buffer} read
 * @property {(position: number, bytes: Buffer) => void} write
 * @property {() => void} flush
 */

const OPCODE = {
  forget: 2,
  getattr: 3,
  open: 14,
  read: 15,
  write: 16,
  release: 18,
  fsync: 20,
  init: 26,
  interrupt: 36,
};
const REQUEST_HEAD_BYTES = 40;
const WRITE_HEAD_BYTES = 40;
const REPLY_HEAD_BYTES = 16;
const WRITE_BYTES_MAX = 128 * 1024;
const BIG_WRITES = 1 << 5;
const FILE_MODE = 0o100600;
const NOTHING = Buffer.alloc(0);

/**
 * Mounts a single-file file system over an existing file.
 * @param {string} path
 * @returns {number} the descriptor from which to read its requests
 */
export function mountOver(path) {
  const device = openSync('/dev/fuse', 'r+');
  const options = `fd=3,rootmode=${FILE_MODE.toString(8)},user_id=0,group_id=0`;
  // Skip mount helpers and path canonicalization, because nothing is serving requests yet.
  execFileSync('mount', ['-i', '-n', '-c', '-t', 'fuse', '-o', options, 'holdfast-torture', path], {
    stdio: ['ignore', 'ignore', 'inherit', device],
  });
  return device;
}

/**
 * Serves requests sequentially until the file is unmounted.
 * @param {number} device
 * @param {ServedFile} file
 */
export async function serve(device, file) {
  const request = Buffer.alloc(2 * WRITE_BYTES_MAX);
  while (await receive(device, request)) {
    const opcode = request.readUInt32LE(4);
    if (opcode === OPCODE.forget || opcode === OPCODE.interrupt) continue;
    const body = result(opcode, request.subarray(REQUEST_HEAD_BYTES, request.readUInt32LE(0)), file);
    const reply = Buffer.concat([Buffer.alloc(REPLY_HEAD_BYTES), body ?? NOTHING]);
    reply.writeUInt32LE(reply.length, 0);
    reply.writeInt32LE(body === undefined ? -constants.errno.ENOSYS : 0, 4);
    reply.writeBigUInt64LE(request.readBigUInt64LE(8), 8);
    unlessUnmounted(() => writeSync(device, reply));
  }
}

/**
 * @param {number} device
 * @param {Buffer} request
 */
async function receive(device, request) {
  try {
    await promisify(read)(device, request, 0, request.length, null);
    return true;
  } catch (error) {
    if (isUnmounted(error)) return false;
    throw error;
  }
}

/** @param {() => unknown} operation */
function unlessUnmounted(operation) {
  try {
    operation();
  } catch (error) {
    if (!isUnmounted(error)) throw error;
  }
}

/** @param {unknown} error */
function isUnmounted(error) {
  return error instanceof Error && 'code' in error && ['ENODEV', 'ENOENT', 'ECONNABORTED'].includes(String(error.code));
}

/**
 * @param {number} opcode
 * @param {Buffer} body
 * @param {ServedFile} file
 * @returns {Buffer | undefined} `undefined` for an unsupported operation
 */
function result(opcode, body, file) {
  switch (opcode) {
    case OPCODE.init:
      return struct(64, { 0: 7, 4: 31, 12: BIG_WRITES, 20: WRITE_BYTES_MAX });
    case OPCODE.getattr:
      // Cache lifetime in seconds, inode, size, mode and link count.
      return struct(104, { 0: 3600, 16: 1, 24: file.size, 76: FILE_MODE, 80: 1 });
    case OPCODE.open:
      return struct(16, {});
    case OPCODE.read:
      return file.read(Number(body.readBigUInt64LE(8)), body.readUInt32LE(16));
    case OPCODE.write:
      file.write(Number(body.readBigUInt64LE(8)), Buffer.from(body.subarray(WRITE_HEAD_BYTES)));
      return struct(8, { 0: body.readUInt32LE(16) });
    case OPCODE.fsync:
      file.flush();
      return NOTHING;
    case OPCODE.release:
      return NOTHING;
    default:
      return undefined;
  }
}

/**
 * @param {number} length
 * @param {Record<number, number>} fields 32-bit values by offset; all other bytes are zero
 */
function struct(length, fields) {
  const bytes = Buffer.alloc(length);
  for (const [offset, value] of Object.entries(fields)) bytes.writeUInt32LE(value, Number(offset));
  return bytes;
}
