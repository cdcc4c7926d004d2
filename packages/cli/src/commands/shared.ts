import { type Command, Option } from '@commander-js/extra-typings';
import { isHelpFlag } from './strict-command.js';
import { parseStore } from './values.js';

/** If a required argument is missing, the error message quotes its description after the word "Give". */
export const STORE = 'a directory, or a URL such as postgres://app@db/app or mysql://app@db/app';
export const READS = 'The command only reads, and works while an application has the directory open.';
export const WRITES =
  'The command works while an application is running, unless that application does not share its log.';

export const JSON_OUTPUT = new Option('--json', 'prints JSON instead of text').default(false);
export const SCHEMA = new Option(
  '--schema <name>',
  "the database schema (default: holdfast, or the holdfast_ tables in a MySQL URL's database)",
);
export const LIMIT = new Option('--limit <n>', 'the number of rows to list').default('50');
export const REASON = new Option('--reason <text>', 'records this text with the action');

/** Adds a command that takes `<store>`, `--schema` and `--json`. */
export function storeCommand(program: Command, name: string) {
  const command = program.command(name);
  // A request for help never changes a store, even if it follows `--` or a flag that lacks its value.
  program.hook('preSubcommand', (_, selected) => {
    if (selected === command && program.args.some(isHelpFlag)) command.help();
  });
  return command.argument('<store>', STORE, parseStore).addOption(SCHEMA).addOption(JSON_OUTPUT);
}

export function addRetryOptions(command: { addOption(option: Option<string>): unknown }): void {
  const stale =
    'also retries the jobs that have expired, whose dedupe key a newer job has had, ' +
    'or whose parent has continued without them';
  const reset =
    'also repeats a failed step whose error the handler caught and rethrew after running other steps; ' +
    'those later steps stay in effect';
  command.addOption(new Option('--include-stale', stale));
  command.addOption(new Option('--reset-failed-step', reset));
}
