import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { crc32c } from '@holdfast/core/internal/log';
import { expect, it } from 'vitest';
import { holdfast, jsonLines, scratchDirectory, segmentsOf } from '../harness/cli.js';

/** Stores three jobs in one frame, changes a byte of the second, and recomputes the frame's checksums. */
async function damagedBeforeWrite(part: 'length' | 'payload'): Promise<string> {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  await store.enqueue(['first', 'second', 'third'].map((payload) => ({ queue: 'mail', name: 'send', payload })));
  await store.close();
  const lines = jsonLines((await holdfast(['dump', directory])).out);
  const record = lines.find(({ payload }) => payload === 'second')!;
  const frameAt = Number(lines.find(({ type, seq }) => type === 'frame' && seq === record.seq)!.offset);
  const path = segmentsOf(directory).at(-1)!;
  const bytes = readFileSync(path);
  bytes[part === 'length' ? Number(record.offset) + 2 : bytes.indexOf('second')]! ^= 1;
  const frame = bytes.subarray(frameAt);
  frame.writeUInt32LE(crc32c(frame, 64, 64 + frame.readUInt32LE(8)), 48);
  frame.writeUInt32LE(crc32c(frame, 0, 60), 60);
  writeFileSync(path, bytes);
  return directory;
}

it.each(['length', 'payload'] as const)('reports a damaged %s in a frame whose checksum matches', async (part) => {
  const directory = await damagedBeforeWrite(part);
  const target = join(scratchDirectory(), 'new');
  const { out } = await holdfast(['repair', directory, '--to', target, '--json']);
  expect(JSON.parse(out)).toMatchObject({ nothingLost: false, damage: [{ recordsLost: 1 }] });
  const copied = jsonLines((await holdfast(['dump', target])).out);
  expect(copied.flatMap(({ payload }) => payload ?? [])).toEqual(['first', 'third']);
  expect(await holdfast(['dump', directory])).toMatchObject({ code: 1 });
});
