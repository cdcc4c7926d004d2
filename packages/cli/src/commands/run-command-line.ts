import { CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { createProgram } from './program.js';
import { Runner } from './runner.js';
import { UsageError } from './values.js';

/** @throws CommandError with exit code 2 if the command line is invalid, or the error of the command's action */
export async function runCommandLine(words: readonly string[], context: CommandContext): Promise<ExitCode> {
  const runner = new Runner(context);
  const program = createProgram(runner);
  const commandNamed = (name: string | undefined) => program.commands.find((command) => command.name() === name);
  const isUnknownTopic = words[0] === 'help' && commandNamed(words[1]) === undefined;
  try {
    await program.parseAsync(isUnknownTopic ? ['--help'] : words, { from: 'user' });
    return runner.exitCode;
  } catch (error) {
    // Commander also throws after it has printed help or the version.
    if (error instanceof CommanderError && error.exitCode === 0) return EXIT.ok;
    if (!(error instanceof CommanderError || error instanceof UsageError)) throw error;
    const [first] = program.args;
    const command = commandNamed(first);
    if (command === undefined) throw new CommandError(EXIT.usage, commandProblem(error, first), 'See: holdfast --help');
    throw new CommandError(EXIT.usage, argumentProblem(error, command), `See: holdfast ${first} --help`);
  }
}

function commandProblem(error: Error, word: string | undefined): string {
  if (word === undefined) return 'No command was given.';
  // Echo only a plain word. Anything else may contain a password.
  return /^[a-z][a-z-]*$/i.test(word) ? asSentence(error) : 'The first argument must be a command.';
}

function argumentProblem(error: CommanderError | UsageError, command: CommandUnknownOpts): string {
  if (error instanceof UsageError) return error.message;
  switch (error.code) {
    case 'commander.missingArgument': {
      const missing = command.registeredArguments[command.args.length]!;
      return `<${missing.name()}> is missing. Give ${missing.description}.`;
    }
    case 'commander.excessArguments':
      // Do not echo the arguments: one may be the rest of a password that contains a space.
      return 'Too many arguments. Put quotes around one that contains spaces.';
    case 'commander.unknownOption':
      return `${asSentence(error)} Put -- before arguments that start with a dash.`;
    default:
      return asSentence(error);
  }
}

/** Formats a message of commander, whose second line may suggest a spelling, like our own. */
function asSentence({ message }: Error): string {
  const [problem = '', ...suggestion] = message.replace(/^error: /, '').split('\n');
  return [`${problem.charAt(0).toUpperCase()}${problem.slice(1)}.`, ...suggestion].join(' ');
}
