/** Runs one case for one peer in an empty directory, and prints the jobs per second. */
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { drain, type PeerName, sequentialEnqueue } from './cases.js';

const [, , name, peerName, jobs, parent] = process.argv;
const benchCase = [sequentialEnqueue, drain].find((candidate) => candidate.name === name);
if (benchCase === undefined || parent === undefined) {
  throw new Error('Usage: run-case <case> <peer> <jobs> <directory>');
}
// Only the measured peer is loaded.
const open =
  peerName === 'sqlite' ? (await import('./sqlite.js')).openSqlite : (await import('./holdfast.js')).openHoldfast;
const directory = mkdtempSync(join(parent, 'holdfast-bench-'));
try {
  const peer = await open(directory, peerName as PeerName);
  const elapsedMs = await benchCase.run(peer, Number(jobs));
  await peer.close();
  process.stdout.write(`${(Number(jobs) * 1000) / elapsedMs}\n`);
} finally {
  rmSync(directory, { recursive: true, force: true });
}
