import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { PEERS, type Peer, type PeerName } from '../../load/peer.js';
import { CASES } from './cases.js';

/** Runs one case once for one peer in an empty directory, and prints the metrics as one line of JSON. */
const [, , name, peerName, jobs, parent] = process.argv;
const benchCase = CASES.find((candidate) => candidate.name === name);
const peer = PEERS.find((candidate) => candidate === peerName);
if (benchCase === undefined || peer === undefined || jobs === undefined || parent === undefined) {
  throw new Error('Usage: run-case <case> <peer> <jobs> <directory>');
}
const directory = mkdtempSync(join(parent, 'holdfast-bench-'));
try {
  const metrics = await benchCase.run({ directory, jobs: Number(jobs), open: () => openPeer(peer, directory) });
  process.stdout.write(`${JSON.stringify(metrics)}\n`);
} finally {
  rmSync(directory, { recursive: true, force: true });
}

/** Loads only the peer that is measured. */
async function openPeer(name: PeerName, directory: string): Promise<Peer> {
  switch (name) {
    case 'holdfast':
      return (await import('../../load/peers/holdfast.js')).openHoldfast(directory);
    case 'bare':
      return (await import('../../load/peers/bare.js')).openBare(directory);
    case 'sqlite':
      return (await import('../../load/peers/sqlite.js')).openSqlite(directory);
  }
}
