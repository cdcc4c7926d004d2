import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { redisCommand, startRedis } from '../../peers/servers/redis-server.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { UsageError } from '../../runner/options.js';
import { median } from '../../runner/statistics.js';
import type { SuiteContext } from '../../runner/suite.js';
import type { BootCost, BootKind } from './apps/boot-app.js';

const PROGRAM = fileURLToPath(new URL('./apps/boot-app.js', import.meta.url));

const APPLICATIONS: readonly { kind: BootKind; title: string }[] = [
  { kind: 'bare', title: 'Nest alone' },
  { kind: 'bullmq', title: '`@nestjs/bullmq`, not counting Redis' },
  { kind: 'holdfast', title: 'Holdfast, log store' },
  { kind: 'dashboard', title: 'Holdfast, log store and dashboard' },
];

/** Boots each application in a new process, taking turns, and formats the medians. */
export async function compareBoots(rounds: number, context: SuiteContext): Promise<string[]> {
  if (redisCommand() === undefined) throw new UsageError('--boot needs redis-server. Install it or set REDIS_SERVER.');
  const results = APPLICATIONS.map((application) => ({ ...application, costs: [] as BootCost[] }));
  const stores = context.temporaryDirectory();
  const redis = await startRedis(context.temporaryDirectory(), 'everysec');
  try {
    for (let round = 0; round < rounds; round++) {
      for (const { kind, costs } of results) costs.push(boot(kind, join(stores, `${kind}-${round}`), redis.port));
      context.save({ ...context.facts, results });
    }
  } finally {
    await redis.end();
  }
  const rows = results.map(({ title, costs }) => [
    title,
    median(costs.map(({ cpuMs }) => cpuMs)).toFixed(0),
    median(costs.map(({ residentMb }) => residentMb)).toFixed(0),
  ]);
  return markdownTable(['Application', 'Boot CPU, ms', 'Resident memory, MB'], rows);
}

/** Unlike `runScript`, this leaves source maps off, because loading them would count as boot cost. */
function boot(kind: BootKind, directory: string, redisPort: number): BootCost {
  const args = [PROGRAM, kind, directory, String(redisPort)];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8', timeout: 60_000 }));
}
