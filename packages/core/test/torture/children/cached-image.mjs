import { fstatSync, openSync, readSync, writeSync } from 'node:fs';

/** @typedef {{ readonly position: number, readonly bytes: Buffer }} Write */

/**
 * The ext4 superblock is in this range and spans two sectors under one checksum. Tearing it would require fsck
 * regardless of what the store does.
 */
const UNTORN_BYTES = 4096;

/** A disk image with a write cache: writes are readable immediately but reach the image only on flush. */
export class CachedImage {
  #file;
  /** @type {Write[]} */
  #cached = [];
  #hasPower = true;

  /** @param {string} path */
  constructor(path) {
    this.#file = openSync(path, 'r+');
    this.size = fstatSync(this.#file).size;
  }

  get isDirty() {
    return this.#cached.length > 0;
  }

  /**
   * @param {number} position
   * @param {number} length
   */
  read(position, length) {
    const into = Buffer.alloc(length);
    readSync(this.#file, into, 0, length, position);
    for (const write of this.#cached) {
      const offset = write.position - position;
      if (offset >= length || offset + write.bytes.length <= 0) continue;
      write.bytes.copy(into, Math.max(0, offset), Math.max(0, -offset));
    }
    return into;
  }

  /**
   * @param {number} position
   * @param {Buffer} bytes
   */
  write(position, bytes) {
    this.#cached.push({ position, bytes });
  }

  flush() {
    if (!this.#hasPower) return;
    for (const write of this.#cached.splice(0)) this.#keep(write);
  }

  /**
   * Writes a random subset of the cached sectors to the image, in random order, and nothing afterwards. Reads and
   * writes continue in memory so that the file system can be unmounted.
   * @param {import('@holdfast/testing').SeededRandom} random
   * @returns {import('../machine/write-cache.js').CacheLoss}
   */
  cutPower(random) {
    this.#hasPower = false;
    const sectorBytes = random.pick([512, 4096]);
    const share = random.pick([0.1, 0.5, 0.9, 0.98]);
    const loss = { sectorsKept: 0, sectorsDropped: 0, writesTorn: 0 };
    /** @type {(Write & { readonly turn: number })[]} */
    const arriving = [];
    for (const write of this.#cached) {
      const sectors = split(write, write.position < UNTORN_BYTES ? UNTORN_BYTES : sectorBytes);
      const kept = sectors.filter(() => random.chance(share));
      arriving.push(...kept.map((sector) => ({ ...sector, turn: random.fraction() })));
      loss.sectorsKept += kept.length;
      loss.sectorsDropped += sectors.length - kept.length;
      if (kept.length > 0 && kept.length < sectors.length) loss.writesTorn++;
    }
    for (const sector of arriving.sort((one, other) => one.turn - other.turn)) this.#keep(sector);
    return loss;
  }

  /** @param {Write} write */
  #keep({ position, bytes }) {
    writeSync(this.#file, bytes, 0, bytes.length, position);
  }
}

/**
 * @param {Write} write
 * @param {number} sectorBytes
 * @returns {Write[]}
 */
function split({ position, bytes }, sectorBytes) {
  return Array.from({ length: Math.ceil(bytes.length / sectorBytes) }, (_, index) => {
    const from = index * sectorBytes;
    return { position: position + from, bytes: bytes.subarray(from, from + sectorBytes) };
  });
}
