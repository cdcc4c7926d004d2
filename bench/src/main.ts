import { parseArgs } from 'node:util';
import { UsageError } from './runner/options.js';
import { runSuite } from './runner/run-suite.js';
import type { Suite } from './runner/suite.js';

/** Loaded on demand, so that a suite's process contains only the libraries that it measures. */
const SUITES: Readonly<Record<string, () => Promise<{ readonly suite: Suite }>>> = {
  nest: () => import('./suites/nest/suite.js'),
  paths: () => import('./suites/paths/suite.js'),
  commits: () => import('./suites/commits/suite.js'),
  sharing: () => import('./suites/sharing/suite.js'),
  scale: () => import('./suites/scale/suite.js'),
  limits: () => import('./suites/limits/suite.js'),
  flows: () => import('./suites/flows/suite.js'),
  steps: () => import('./suites/steps/suite.js'),
  streams: () => import('./suites/streams/suite.js'),
  gateway: () => import('./suites/gateway/suite.js'),
  chunks: () => import('./suites/chunks/suite.js'),
  backup: () => import('./suites/backup/suite.js'),
  drain: () => import('./suites/drain/suite.js'),
  capacity: () => import('./suites/capacity/suite.js'),
  'idle-queries': () => import('./suites/idle-queries/suite.js'),
};

// pnpm passes on the `--` of `npm run bench -- …`.
const args = process.argv.slice(2).filter((argument) => argument !== '--');
const [first] = parseArgs({ args, strict: false, tokens: true }).tokens;

// Exiting normally runs the 'exit' listeners that stop child processes and remove temporary directories.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(1));

try {
  if (first?.kind === 'positional') await run(first.value, args.slice(1));
  else if (args.includes('--help')) await listSuites();
  else await run('nest', args);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}

async function run(name: string, suiteArgs: readonly string[]): Promise<void> {
  if (!Object.hasOwn(SUITES, name)) {
    throw new UsageError(`Unknown suite "${name}". Choose one of: ${Object.keys(SUITES).join(', ')}.`);
  }
  console.log(await runSuite(name, (await SUITES[name]!()).suite, suiteArgs));
}

async function listSuites(): Promise<void> {
  console.log('Usage: npm run bench -- [suite] [options]\n\nSuites (the default is nest):');
  for (const [name, load] of Object.entries(SUITES)) console.log(`  ${name.padEnd(15)}${(await load()).suite.summary}`);
  console.log("\nFor a suite's options, run: npm run bench -- <suite> --help");
}
