import { Readable, type Writable } from 'node:stream';
import type { CommandContext } from './command-context.js';
import { internalError, toCommandError } from './command-error.js';
import { type Command, parseCommandLine } from './command-line.js';
import { dump } from './dump/dump.js';
import { EXIT, type ExitCode } from './exit-code.js';
import { isFlowCommand } from './flows/flow-command-line.js';
import { HELP } from './help.js';
import { move } from './move/move.js';
import { PACKAGE_VERSION } from './package-version.js';
import { repair } from './repair/repair.js';
import { isScheduleCommand } from './schedules/schedule-command-line.js';
import { snapshot } from './snapshot/snapshot.js';
import { withoutPasswords } from './source/store-place.js';
import { Output } from './terminal/output.js';
import { Progress } from './terminal/progress.js';
import { verify } from './verify/verify.js';

/** The parts of the process that a command uses. Tests inject their own. */
export interface ProcessEnvironment {
  /** Default: empty. */
  stdin?(): Readable;
  readonly stdout: Writable & { readonly isTTY?: boolean };
  readonly stderr: Writable & { readonly isTTY?: boolean; readonly columns?: number };
  readonly env: Readonly<Record<string, string | undefined>>;
  now(): number;
  monotonicMs(): number;
  /** Resolves on a termination signal. Until this is first called, such a signal ends the process immediately. */
  stopped(): Promise<void>;
}

/** Runs one command line. Never throws: errors are printed to stderr. @returns the exit code */
export async function run(words: readonly string[], environment: ProcessEnvironment): Promise<ExitCode> {
  const out = new Output(environment.stdout, isColoured(environment, environment.stdout));
  const err = new Output(environment.stderr);
  const progress = new Progress({
    terminal: isTerminal(environment, environment.stderr) ? environment.stderr : undefined,
    monotonicMs: () => environment.monotonicMs(),
  });
  try {
    return await runCommand(parseCommandLine(words), {
      out,
      err,
      progress,
      user: environment.env.USER ?? environment.env.USERNAME,
      stdin: () => environment.stdin?.() ?? Readable.from([]),
      now: () => environment.now(),
      stopped: () => environment.stopped(),
    });
  } catch (thrown) {
    const error = toCommandError(thrown) ?? internalError(thrown);
    progress.clear();
    // Flush pending output, ignoring a failure so that it cannot mask the original error.
    await out.flush().catch(() => {});
    err.line(`holdfast: ${withoutPasswords(error.message)}`);
    for (const line of error.trace) err.line(withoutPasswords(line));
    err.line(error.nextStep);
    return error.exitCode;
  } finally {
    progress.clear();
    // If stderr is unwritable, the exit code still reports the outcome.
    await err.flush().catch(() => {});
  }
}

async function runCommand(command: Command, context: CommandContext): Promise<ExitCode> {
  switch (command.name) {
    case 'verify':
      return verify(command, context);
    case 'snapshot':
      return snapshot(command, context);
    case 'move':
      return move(command, context);
    case 'dump':
      return dump(command, context);
    case 'repair':
      return repair(command, context);
    case 'dashboard': {
      // Loaded on demand, so that commands without an engine start quickly.
      const { dashboard } = await import('./dashboard/dashboard.js');
      return dashboard(command, context);
    }
    case 'help':
      for (const line of HELP[command.topic].split('\n')) context.out.line(line);
      break;
    case 'version':
      context.out.line(PACKAGE_VERSION);
      break;
    default: {
      if (isScheduleCommand(command)) {
        const { runScheduleCommand } = await import('./schedules/run-schedule-command.js');
        return runScheduleCommand(command, context);
      }
      if (isFlowCommand(command)) {
        const { runFlowCommand } = await import('./flows/run-flow-command.js');
        return runFlowCommand(command, context);
      }
      const { runJobCommand } = await import('./jobs/run-job-command.js');
      return runJobCommand(command, context);
    }
  }
  await context.out.flush();
  return EXIT.ok;
}

function isTerminal({ env }: ProcessEnvironment, stream: { readonly isTTY?: boolean }): boolean {
  return stream.isTTY === true && env.TERM !== 'dumb';
}

function isColoured(environment: ProcessEnvironment, stream: { readonly isTTY?: boolean }): boolean {
  return isTerminal(environment, stream) && (environment.env.NO_COLOR ?? '') === '';
}
