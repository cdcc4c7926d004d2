import type { JobStore } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import type { StoreCommand } from '../source/run-on-store.js';

/** An action that returns no exit code has succeeded. */
type Outcome = Promise<ExitCode> | Promise<void>;

/** Runs the action of a command and keeps its exit code, which commander would discard. */
export class Runner {
  readonly context: CommandContext;
  exitCode: ExitCode = EXIT.ok;

  constructor(context: CommandContext) {
    this.context = context;
  }

  async run<Input>(action: (input: Input, context: CommandContext) => Outcome, input: NoInfer<Input>): Promise<void> {
    this.exitCode = (await action(input, this.context)) ?? EXIT.ok;
  }

  /** Keeps the store that `input` names open while the action runs. */
  async onStore<Input extends StoreCommand<string>>(
    access: 'read' | 'write',
    action: (input: Input, store: JobStore, context: CommandContext, connectionError?: string) => Outcome,
    input: NoInfer<Input>,
  ): Promise<void> {
    const { runOnStore } = await import('../source/run-on-store.js');
    const work = async (store: JobStore, connectionError?: string) =>
      (await action(input, store, this.context, connectionError)) ?? EXIT.ok;
    this.exitCode = await runOnStore(input, access, this.context, work);
  }
}
