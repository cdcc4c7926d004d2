/** A step is a measurement that runs in a process of its own. Its arguments and its result are JSON. */
import { runScript } from './child.js';
import { progress } from './suite.js';

type StepTable = Readonly<Record<string, (...args: never[]) => unknown>>;

const STEP_SECONDS_MAX = 240;

/** Returns a function that runs one step in `script`, which must call `serveStep`. */
export function stepRunner<Steps extends StepTable>(script: URL) {
  return <Step extends keyof Steps & string>(step: Step, ...args: Parameters<Steps[Step]>) => {
    progress(`  ${step}`);
    const options = { secondsMax: STEP_SECONDS_MAX };
    return runScript<Awaited<ReturnType<Steps[Step]>>>(script, [JSON.stringify([step, ...args])], options);
  };
}

/** Runs the step that the command line names, and prints its figures. */
export async function serveStep(steps: StepTable): Promise<void> {
  const [step, ...args] = JSON.parse(process.argv[2] ?? '') as [string, ...never[]];
  process.stdout.write(`${JSON.stringify((await steps[step]!(...args)) ?? null)}\n`);
}
