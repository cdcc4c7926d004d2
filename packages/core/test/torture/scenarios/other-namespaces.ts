import { join } from 'node:path';
import { Child } from '../machine/child-process.js';
import { inOwnNamespaces } from '../machine/namespaces.js';
import { sendCommand } from '../machine/send-command.js';
import type { ScenarioOutcome, ScenarioSettings } from '../scenario.js';
import { joined } from '../summary-stats.js';

/**
 * The location of the owner and of the second process. Two containers both have PID 1, so the lock must not rely on
 * PIDs.
 */
const PAIRS = [
  ['host', 'container'],
  ['container', 'host'],
  ['container', 'container'],
] as const;

/**
 * A process that shares only the directory with the owner must be rejected, and must succeed once the owner is killed.
 */
export async function openFromContainers({ scratch }: ScenarioSettings): Promise<ScenarioOutcome> {
  const options = { host: {}, container: { under: inOwnNamespaces() } };
  const directory = join(scratch, 'shared');
  const sums = { pairs: PAIRS.length, rejected: 0, openedAfterKill: 0 };
  const problems: string[] = [];
  for (const places of PAIRS) {
    const owner = new Child('opener.mjs', [directory], options[places[0]]);
    const second = new Child('opener.mjs', [directory], options[places[1]]);
    const results = await openInTurn(owner, second);
    if (results[1] === 'STORE_LOCKED') sums.rejected++;
    if (results[2] === 'open') sums.openedAfterKill++;
    if (results.join() !== 'open,STORE_LOCKED,open') problems.push(`${places.join(', then ')}: ${results.join(', ')}`);
    const seen = [owner, second].map(({ lines }) => (lines[0] === '{"ready":1}' ? 'container' : 'host'));
    if (seen.join() !== places.join()) problems.push(`The openers ran in ${seen.join()}, not in ${places.join()}.`);
  }
  return { stats: { namespaces: joined(sums) }, problems };
}

/** @returns the owner's result, then the second process's results before and after the owner is killed */
async function openInTurn(owner: Child, second: Child): Promise<string[]> {
  const open = async (child: Child) => (await sendCommand<{ readonly result: string }>(child, 'open 0')).result;
  const results = [await open(owner), await open(second)];
  owner.kill();
  await owner.ended;
  results.push(await open(second));
  second.kill();
  await second.ended;
  return results;
}
