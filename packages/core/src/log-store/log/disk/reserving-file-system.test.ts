import { SeededRandom } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { SimDisk } from '../../../../test/sim/sim-disk.js';
import { SimFileSystem } from '../../../../test/sim/sim-file-system.js';
import { fileSystemWithReserve } from './reserving-file-system.js';

function makeFile() {
  const system = new SimFileSystem(new SimDisk(), new SeededRandom(1));
  system.createDirectory('/log');
  let given = 0;
  const reserve = { wrote: () => {}, mayPreallocate: () => true, giveUp: () => ++given === 1 };
  const file = fileSystemWithReserve(system, reserve).open('/log/one', 'create');
  file.write(new Uint8Array(1000).fill(1), 0);
  return { system, file, timesGiven: () => given };
}

it('releases the reserve when a truncation fails with ENOSPC, as on copy-on-write file systems', () => {
  const { system, file, timesGiven } = makeFile();
  system.plan = { atStep: system.steps, fault: 'ENOSPC' };
  file.truncate(10);
  expect(file.size()).toBe(10);
  expect(timesGiven()).toBe(1);
});

it('does not release the reserve for preallocation', () => {
  const { system, file, timesGiven } = makeFile();
  system.plan = { atStep: system.steps, fault: 'ENOSPC' };
  expect(file.makeRoom(1000, 1000)).toBe(0);
  expect(timesGiven()).toBe(0);
});
