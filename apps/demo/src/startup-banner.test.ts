import { type RecoveryReport } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { readConfig } from './demo-config.js';
import { startupBanner } from './startup-banner.js';

const recovery: RecoveryReport = {
  kind: 'clean',
  atMs: 0,
  tookMs: 3.2,
  segments: 1,
  bytesRead: 1_000,
  recordsReplayed: 40,
  leasesEnded: { retried: 0, dead: 0 },
  epoch: 2,
};

function bannerFor(env: NodeJS.ProcessEnv, found: Partial<RecoveryReport> = {}, pids = [4711]): string {
  const shop = { port: 3000, pid: 4711, recovery: { ...recovery, ...found }, processes: pids.map((pid) => ({ pid })) };
  return startupBanner(readConfig(env, '/home/ada'), shop);
}

it('lists the URLs, the data directories and commands to try', () => {
  const text = bannerFor({});
  expect(text).toContain('Dashboard  http://127.0.0.1:3000/admin/queues');
  expect(text).toContain('/home/ada/demo-data/queue');
  expect(text).toContain('kill -9 4711');
  expect(text).toContain('http://127.0.0.1:3000/assistant');
  expect(text).toContain('curl -s -X POST http://127.0.0.1:3000/receiver/fix');
});

it('lists the processes that share the queue, and suggests killing the owner', () => {
  const text = bannerFor({}, {}, [4712, 4713, 4711]);
  expect(text).toContain('Sharing    4712, 4713, 4711; 4712 owns the log');
  expect(text).toContain('kill -9 4712');
  expect(bannerFor({})).not.toContain('Sharing');
});

it('reports that the requested port is in use', () => {
  expect(bannerFor({ PORT: '2999' })).toContain('Port 2999 is in use; listening on 3000 instead.');
  expect(bannerFor({})).not.toContain('is in use');
});

it('reports how the previous run ended', () => {
  expect(bannerFor({}, { kind: 'new' })).toContain('Recovery   new queue');
  expect(bannerFor({})).toContain('clean shutdown; 40 records replayed in 3 ms');
  const unclean = { kind: 'unclean', leasesEnded: { retried: 2, dead: 1 } } as const;
  expect(bannerFor({}, unclean)).toContain('unclean shutdown, 3 jobs interrupted');
});
