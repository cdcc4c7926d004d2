import { parseArgs } from 'node:util';
import { FLAG, HELP, knownPlace, parseInteger, storeArgument, TEXT } from './arguments.js';
import { CommandError } from './command-error.js';
import { EXIT } from './exit-code.js';
import { FLOW_COMMANDS, type FlowCommand } from './flows/flow-command-line.js';
import { HELP as HELP_TEXTS, type HelpTopic } from './help.js';
import { JOB_COMMANDS, type JobCommand } from './jobs/job-command-line.js';
import { SCHEDULE_COMMANDS, type ScheduleCommand } from './schedules/schedule-command-line.js';
import { expandHome, storePlace } from './source/store-place.js';

export interface VerifyCommand {
  readonly name: 'verify';
  readonly directory: string;
  readonly json: boolean;
}

export interface RepairCommand {
  readonly name: 'repair';
  readonly directory: string;
  readonly target: string;
  readonly dryRun: boolean;
  readonly json: boolean;
}

export interface SnapshotCommand {
  readonly name: 'snapshot';
  readonly directory: string;
  readonly target: string;
  readonly json: boolean;
}

export interface MoveCommand {
  readonly name: 'move';
  /** `from` and `to` are each a directory or a database URL. */
  readonly from: string;
  readonly to: string;
  /** The database schema. */
  readonly schema: string | undefined;
  /** How many completed and cancelled jobs to copy per queue from a log. `undefined` means all. */
  readonly keep: number | undefined;
  readonly json: boolean;
}

export interface DumpCommand {
  readonly name: 'dump';
  readonly directory: string;
  readonly segment: number | undefined;
  readonly fromSeq: number;
  readonly job: string | undefined;
  readonly payload: boolean;
}

export type DashboardRole = 'viewer' | 'operator' | 'admin';

export interface DashboardCommand {
  readonly name: 'dashboard';
  /** A directory or a database URL. */
  readonly store: string;
  readonly port: number;
  readonly role: DashboardRole;
  readonly readOnly: boolean;
  readonly schema: string | undefined;
}

export type Command =
  | VerifyCommand
  | RepairCommand
  | SnapshotCommand
  | MoveCommand
  | DumpCommand
  | DashboardCommand
  | JobCommand
  | ScheduleCommand
  | FlowCommand
  | { readonly name: 'help'; readonly topic: HelpTopic }
  | { readonly name: 'version' };

const STORE_COMMANDS = { ...JOB_COMMANDS, ...SCHEDULE_COMMANDS, ...FLOW_COMMANDS };

/** @throws CommandError with exit code 2 if the arguments are invalid */
export function parseCommandLine(words: readonly string[]): Command {
  const [first, ...rest] = words;
  switch (first) {
    case 'verify':
      return parsing('verify', () => parseVerify(rest));
    case 'repair':
      return parsing('repair', () => parseRepair(rest));
    case 'snapshot':
      return parsing('snapshot', () => parseSnapshot(rest));
    case 'move':
      return parsing('move', () => parseMove(rest));
    case 'dump':
      return parsing('dump', () => parseDump(rest));
    case 'dashboard':
      return parsing('dashboard', () => parseDashboard(rest));
    case 'help':
      return { name: 'help', topic: isTopic(rest[0]) ? rest[0] : 'holdfast' };
    case '--version':
    case '-v':
      return { name: 'version' };
    case '--help':
    case '-h':
      return { name: 'help', topic: 'holdfast' };
    case undefined:
      throw usageError('holdfast', 'No command was given.');
    default:
      if (!isStoreCommand(first)) throw usageError('holdfast', `Unknown command "${first}".`);
      if (rest.includes('--help') || rest.includes('-h')) return { name: 'help', topic: first };
      return parsing(first, () => STORE_COMMANDS[first](rest));
  }
}

function parseVerify(args: string[]): Command {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { ...HELP, json: FLAG } });
  if (values.help) return { name: 'help', topic: 'verify' };
  return { name: 'verify', directory: onlyDirectory(positionals), json: values.json ?? false };
}

function parseRepair(args: string[]): Command {
  const options = { ...HELP, to: TEXT, 'dry-run': FLAG, json: FLAG };
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options });
  if (values.help) return { name: 'help', topic: 'repair' };
  const directory = onlyDirectory(positionals);
  if (values.to === undefined || values.to === '')
    throw new Error('--to <new-dir> is required. Give a directory for the repaired copy.');
  requireDirectories(values.to);
  const dryRun = values['dry-run'] ?? false;
  return { name: 'repair', directory, target: expandHome(values.to), dryRun, json: values.json ?? false };
}

function parseSnapshot(args: string[]): Command {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { ...HELP, json: FLAG } });
  if (values.help) return { name: 'help', topic: 'snapshot' };
  const [directory, target, ...more] = positionals;
  if (target === undefined || target === '') throw new Error('<target> is missing. Give a directory for the snapshot.');
  requireDirectories(target);
  return {
    name: 'snapshot',
    directory: onlyDirectory([directory!, ...more]),
    target: expandHome(target),
    json: values.json ?? false,
  };
}

function parseMove(args: string[]): Command {
  const options = { ...HELP, schema: TEXT, keep: TEXT, json: FLAG };
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options });
  if (values.help) return { name: 'help', topic: 'move' };
  const [from, to, extra] = positionals;
  if (from === undefined || from === '') throw new Error('<from> is missing. Give the store to copy.');
  if (to === undefined || to === '') throw new Error('<to> is missing. Give the store to copy into.');
  // Do not echo the argument: it may be the rest of a password that contains a space.
  if (extra !== undefined)
    throw new Error('Too many arguments: expected two stores. Put quotes around one that contains spaces.');
  if (from === to) throw new Error('<from> and <to> must be different stores.');
  const isOfLog = [from, to].map((place) => knownPlace(place) === 'directory');
  if (isOfLog[0] && isOfLog[1])
    throw new Error('<from> and <to> are both directories. To copy a log, use holdfast snapshot.');
  if (values.keep !== undefined && !isOfLog[0]) throw new Error('--keep applies only when <from> is a directory.');
  const keep = values.keep === undefined ? undefined : parseInteger('--keep', values.keep);
  return {
    name: 'move',
    from: expandHome(from),
    to: expandHome(to),
    schema: values.schema,
    keep,
    json: values.json ?? false,
  };
}

function parseDump(args: string[]): Command {
  const options = { ...HELP, segment: TEXT, from: TEXT, job: TEXT, 'no-payload': FLAG };
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options });
  if (values.help) return { name: 'help', topic: 'dump' };
  return {
    name: 'dump',
    directory: onlyDirectory(positionals),
    segment: values.segment === undefined ? undefined : parseInteger('--segment', values.segment),
    fromSeq: values.from === undefined ? 0 : parseInteger('--from', values.from),
    job: values.job,
    payload: !values['no-payload'],
  };
}

const ROLES: readonly DashboardRole[] = ['viewer', 'operator', 'admin'];
const PORT_MAX = 65_535;

function parseDashboard(args: string[]): Command {
  const options = { ...HELP, port: TEXT, role: TEXT, 'read-only': FLAG, schema: TEXT };
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options });
  if (values.help) return { name: 'help', topic: 'dashboard' };
  const [word, extra] = positionals;
  // Do not echo the argument: it may be the rest of a password that contains a space.
  if (extra !== undefined)
    throw new Error('Too many arguments: expected one store. Put quotes around it if it contains spaces.');
  const store = storeArgument(word);
  const port = values.port === undefined ? 0 : parseInteger('--port', values.port);
  if (port > PORT_MAX) throw new Error(`--port must be at most ${PORT_MAX}, but got ${port}.`);
  const role = ROLES.find((one) => one === (values.role ?? 'admin'));
  if (role === undefined) throw new Error(`--role must be one of ${ROLES.join(', ')}, but got "${values.role}".`);
  return { name: 'dashboard', store, port, role, readOnly: values['read-only'] ?? false, schema: values.schema };
}

function onlyDirectory(positionals: readonly string[]): string {
  const [directory, extra] = positionals;
  if (directory === undefined || directory === '') throw new Error('The directory of the log is missing.');
  requireDirectories(...positionals);
  if (extra !== undefined) throw new Error(`Expected one directory, but got an extra argument "${extra}".`);
  return expandHome(directory);
}

/** Rejects URLs, which would otherwise be created as directories or printed with their password. */
function requireDirectories(...words: readonly string[]): void {
  if (words.every((word) => storePlace(word) === 'directory')) return;
  throw new Error('Expected a directory, but got a URL. This command works only on the log store.');
}

function parsing(topic: HelpTopic, parse: () => Command): Command {
  try {
    return parse();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    // Node's message for a missing option value spans three lines.
    throw usageError(topic, message.replaceAll('\n', ' '));
  }
}

function usageError(topic: HelpTopic, message: string): CommandError {
  const command = topic === 'holdfast' ? 'holdfast --help' : `holdfast ${topic} --help`;
  return new CommandError(EXIT.usage, message, `See: ${command}`);
}

function isTopic(word: string | undefined): word is HelpTopic {
  return Object.hasOwn(HELP_TEXTS, word ?? '');
}

function isStoreCommand(word: string): word is keyof typeof STORE_COMMANDS {
  return Object.hasOwn(STORE_COMMANDS, word);
}
