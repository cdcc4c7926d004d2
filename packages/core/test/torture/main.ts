import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chooseSeed } from '@holdfast/testing/internal';
import { sharing } from '../log-store/sharing/chaos/scenario.js';
import { cleanUp } from './machine/cleanup.js';
import { describeMachine, probe } from './machine/prerequisites.js';
import { CannotRunError, type Scenario, type ScenarioOutcome, type ScenarioSettings } from './scenario.js';
import { badSync } from './scenarios/bad-sync.js';
import { kill } from './scenarios/kill.js';
import { limits } from './scenarios/limits.js';
import { noSpace } from './scenarios/no-space.js';
import { openers } from './scenarios/openers.js';
import { power } from './scenarios/power.js';
import { sectors } from './scenarios/sectors.js';
import { stall } from './scenarios/stall.js';
import { syscalls } from './scenarios/syscalls.js';

const SCENARIOS: readonly Scenario[] = [
  kill,
  syscalls,
  power,
  sectors,
  noSpace,
  badSync,
  stall,
  openers,
  limits,
  sharing,
];

const EXIT = { passed: 0, failed: 1, usage: 2, cannotRun: 3 } as const;
const PROBLEMS_SHOWN = 20;

const USAGE = `npm run torture -- <scenario> [options]
npm run torture -- probe      check which of the scenarios' prerequisites this machine meets

${SCENARIOS.map(({ name, about }) => `  ${name.padEnd(10)} ${about}`).join('\n')}

  --rounds <n>      number of rounds
  --seed <n>        repeat the timing and jobs of the run that printed this seed
  --fs <list>       comma-separated file systems for scenarios that create disks: ext4, xfs, tmpfs
  --in <directory>  working directory (default: the system's temporary directory)

Exit codes: ${EXIT.passed} passed, ${EXIT.failed} failed, ${EXIT.usage} invalid arguments, ${EXIT.cannotRun} this machine cannot run the scenario.
`;

/** @returns the exit code */
export async function main(programArguments: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...programArguments],
    allowPositionals: true,
    options: {
      rounds: { type: 'string' },
      seed: { type: 'string' },
      fs: { type: 'string', default: '' },
      in: { type: 'string', default: tmpdir() },
      help: { type: 'boolean', default: false },
    },
  });
  if (positionals[0] === 'probe') return printPrerequisites();
  const scenario = SCENARIOS.find(({ name }) => name === positionals[0]);
  if (scenario === undefined || values.help) {
    console.log(USAGE);
    return values.help ? EXIT.passed : EXIT.usage;
  }
  const scratch = mkdtempSync(join(values.in, `holdfast-${scenario.name}-`));
  return run(scenario, {
    rounds: values.rounds === undefined ? undefined : Number(values.rounds),
    seed: values.seed === undefined ? chooseSeed() : Number(values.seed),
    fileSystems: values.fs.split(',').filter((name) => name !== ''),
    scratch,
    print: (line) => console.log(`  ${line}`),
  });
}

/** Prints the prerequisites and returns the exit code. */
function printPrerequisites(): number {
  console.log(describeMachine());
  const prerequisites = probe();
  cleanUp();
  for (const { prerequisite, missing } of prerequisites) {
    console.log(
      `  ${missing === undefined ? 'yes' : 'NO '} ${prerequisite.name.padEnd(20)} ${missing ?? ''} (${prerequisite.neededBy})`,
    );
  }
  return prerequisites.every(({ missing }) => missing === undefined) ? EXIT.passed : EXIT.cannotRun;
}

async function run(scenario: Scenario, settings: ScenarioSettings): Promise<number> {
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.once(signal, () => {
      console.log(`torture ${scenario.name} was interrupted by ${signal}; its files are in ${settings.scratch}`);
      cleanUp();
      process.exit(EXIT.failed);
    });
  }
  console.log(`torture ${scenario.name}: seed ${settings.seed}, in ${settings.scratch}`);
  const startedMs = Date.now();
  try {
    const outcome = await scenario.run(settings);
    for (const problem of outcome.problems.slice(0, PROBLEMS_SHOWN)) console.log(`VIOLATION ${problem}`);
    console.log(summary(scenario, settings, outcome, Date.now() - startedMs));
    cleanUp();
    if (outcome.problems.length > 0) return EXIT.failed;
    rmSync(settings.scratch, { recursive: true, force: true });
    return EXIT.passed;
  } catch (error) {
    if (!(error instanceof CannotRunError)) throw error;
    console.log(`torture ${scenario.name} cannot run here: ${error.message}`);
    rmSync(settings.scratch, { recursive: true, force: true });
    return EXIT.cannotRun;
  } finally {
    cleanUp();
  }
}

function summary(
  scenario: Scenario,
  { seed, scratch }: ScenarioSettings,
  { stats, problems }: ScenarioOutcome,
  tookMs: number,
): string {
  const all = { ...stats, seed, commit: commit(), seconds: Math.round(tookMs / 1000) };
  const reported = Object.entries(all).map(([name, value]) => `${name}=${value}`);
  const verdict = problems.length === 0 ? 'passed' : `FAILED (${problems.length} problems; files kept in ${scratch})`;
  return `torture ${scenario.name} ${verdict}: ${reported.join(' · ')}`;
}

/** Returns the current commit, followed by a plus sign if the sources have uncommitted changes. */
function commit(): string {
  try {
    const git = (...gitArguments: string[]) =>
      execFileSync('git', gitArguments, { encoding: 'utf8', stdio: 'pipe' }).trim();
    const changed = git('status', '--porcelain', '--', 'packages/core/src', 'packages/contract/src') !== '';
    return `${git('rev-parse', '--short', 'HEAD')}${changed ? '+' : ''}`;
  } catch {
    return 'unknown';
  }
}
