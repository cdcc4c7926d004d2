import type { Entrant } from '../../peers/entrant.js';
import type { FigureName, Figures } from '../../peers/figures.js';
import { openServer, type Prepared } from '../../peers/with-entrants.js';
import { Child } from '../../runner/child.js';
import { rotated } from '../../runner/rounds.js';
import { progress, type SuiteContext } from '../../runner/suite.js';
import type { ApplicationReply, ApplicationRequest } from './application-process.js';
import { type Plan, TURNS_PER_ROUND, WARM_UP_ROUND, type WorkloadName } from './plan.js';

const PROGRAM = new URL('./application-process.js', import.meta.url);

export interface Measured extends Pick<Entrant, 'name' | 'title' | 'afterPowerCut'> {
  readonly version: string;
  /** The figures of each round. */
  readonly workloads: Partial<Record<WorkloadName, Figures[]>>;
}

interface Application {
  readonly child: Child<ApplicationRequest, ApplicationReply>;
  readonly measured: Measured;
}

/**
 * Starts each application once, and lets them take turns. A new process for each round would measure the JIT compiler,
 * which competes with the application for its first several seconds under load.
 */
export async function measure(
  { entrants, shared }: Prepared,
  workloads: readonly WorkloadName[],
  plan: Plan,
  context: SuiteContext,
): Promise<Measured[]> {
  const running: { end(): Promise<void> }[] = [];
  const applications: Application[] = [];
  const results = () => applications.map(({ measured }) => measured);
  try {
    for (const entrant of entrants) {
      const { name, title, afterPowerCut } = entrant;
      const directory = context.temporaryDirectory();
      const server = await openServer(entrant, shared, directory);
      const argument = JSON.stringify([name, { directory, server: server?.address }, plan]);
      const child = new Child<ApplicationRequest, ApplicationReply>(PROGRAM, argument);
      running.push(child, ...(server ? [server] : []));
      const { version } = await child.request(undefined, shared.secondsMax);
      applications.push({ child, measured: { name, title, afterPowerCut, version, workloads: {} } });
    }
    for (const workload of workloads) {
      for (let round = WARM_UP_ROUND; round <= plan.rounds; round++) {
        progress(`${workload}: ${round === WARM_UP_ROUND ? 'warm-up' : `round ${round} of ${plan.rounds}`}`);
        await runRound(applications, workload, round, shared.secondsMax);
        context.save({ ...plan, measured: results() });
      }
    }
    await Promise.all(applications.map(({ child }) => child.request('close', shared.secondsMax)));
    return results();
  } finally {
    for (const each of running) await each.end();
  }
}

/** Appends the rounds of the later runs to those of the first. All runs must have the same queues and workloads. */
export function joinRuns(runs: readonly (readonly Measured[])[]): Measured[] {
  return runs[0]!.map((first, index) => {
    const names = Object.keys(first.workloads) as WorkloadName[];
    const workloads = names.map((name) => [name, runs.flatMap((run) => run[index]!.workloads[name]!)] as const);
    return { ...first, workloads: Object.fromEntries(workloads) };
  });
}

async function runRound(
  applications: readonly Application[],
  workload: WorkloadName,
  round: number,
  secondsMax: number,
): Promise<void> {
  const turnCount = round === WARM_UP_ROUND ? 1 : (TURNS_PER_ROUND[workload] ?? 1);
  const runs = applications.map((application) => ({ ...application, turns: [] as Figures[] }));
  for (let turn = 0; turn < turnCount; turn++) {
    for (const { child, turns } of rotated(runs, round + turn)) {
      turns.push((await child.request({ workload, round }, secondsMax)).figures);
    }
  }
  if (round === WARM_UP_ROUND) return;
  for (const { measured, turns } of runs) {
    measured.workloads[workload] = [...(measured.workloads[workload] ?? []), meanOf(turns)];
  }
}

function meanOf(turns: readonly Figures[]): Figures {
  const mean = (name: FigureName) => turns.reduce((sum, figures) => sum + figures[name]!, 0) / turns.length;
  return Object.fromEntries(Object.keys(turns[0]!).map((name) => [name, mean(name as FigureName)]));
}
