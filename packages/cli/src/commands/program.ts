import { readFileSync } from 'node:fs';
import { Command, type CommandUnknownOpts, type HelpConfiguration } from '@commander-js/extra-typings';
import { FLOW_COMMANDS } from './flow-commands.js';
import { JOB_COMMANDS } from './job-commands.js';
import type { Runner } from './runner.js';
import { SCHEDULE_COMMANDS } from './schedule-commands.js';
import { defineStatus } from './status-command.js';
import { STORAGE_COMMANDS } from './storage-commands.js';
import { resolveStoreArguments } from './store-arguments.js';
import { StrictCommand } from './strict-command.js';

/** Each definition imports its action only when it runs, so a command loads only the modules that it needs. */
const GROUPS = {
  'Jobs:': [defineStatus, ...JOB_COMMANDS],
  'Schedules:': SCHEDULE_COMMANDS,
  'Flows and batches:': FLOW_COMMANDS,
  'Storage and servers:': STORAGE_COMMANDS,
};

const EXAMPLES = `
Examples:
  holdfast status data/queue
  holdfast jobs data/queue dead 'age:<2h'
  holdfast retry postgres://app@db/app dead error:timeout --dry-run
  holdfast verify data/queue`;

const EXIT_CODES = `
Exit codes:
  0 success, 1 log damaged, data lost or jobs left behind, 2 usage error,
  3 read or write error, 4 unknown log format, 5 rejected without changes,
  6 status found warnings, 7 status found a critical problem, 70 internal error`;

const HELP_FORMAT: HelpConfiguration = {
  minWidthToWrap: 30,
  subcommandTerm: (command) => `${command.name()} ${command.usage().replace('[options] ', '')}`,
  commandDescription: (command) => `${command.summary()}.\n\n${unwrapped(command.description())}`,
  optionDescription: ({ description, required, defaultValue }) =>
    required && defaultValue !== undefined ? `${description} (default: ${defaultValue})` : description,
};

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  version: string;
};

/** Defines all commands. The program prints only help and its version, and throws instead of exiting. */
export function createProgram(runner: Runner): CommandUnknownOpts {
  const program = new Command('holdfast')
    .summary('Manages the jobs, schedules, flows and log of a Holdfast store')
    .description('A <store> is a directory or a database URL.')
    .usage('<command> [options]')
    .version(version, '-v, --version', 'prints the version')
    .helpOption('-h, --help', 'shows this help')
    .addHelpText('after', EXAMPLES)
    .addHelpText('afterAll', EXIT_CODES)
    .configureHelp(HELP_FORMAT)
    .configureOutput({ writeOut: (text) => runner.context.out.escaped(text), writeErr: () => {} })
    .passThroughOptions()
    .hook('preAction', (_, command) => resolveStoreArguments(command, runner.context.err))
    .exitOverride();
  program.createCommand = (name) => new StrictCommand(name);
  for (const [heading, definitions] of Object.entries(GROUPS)) {
    program.commandsGroup(heading);
    for (const define of definitions) define(program, runner);
  }
  return program.commandsGroup('Help:').helpCommand('help [command]', 'Describes a command');
}

/** Joins the lines of each paragraph, so that commander can wrap them to the width of the terminal. */
function unwrapped(text: string): string {
  return text
    .split('\n\n')
    .map((paragraph) => paragraph.trim().replace(/\s+/g, ' '))
    .join('\n\n');
}
