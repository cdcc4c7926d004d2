import { readFileSync } from 'node:fs';
import { InvalidArgumentError, InvalidDefaultsError } from '@holdfast/contract';
import { checkBoolean, checkedRetention, checkObject, checkOptions } from '@holdfast/contract/internal';
import type { BackupOptions } from '@holdfast/core';
import { checkHistoryAge, toJobError } from '@holdfast/core/internal';
import { decoderFor } from '@holdfast/core/internal/operator';
import { checkGatewayOptions, type GatewayOptions } from '@holdfast/gateway/internal';
import type { CommandContext } from '../command-context.js';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';
import type { DatabaseSettings } from '../source/guest-store.js';
import { expandHome } from '../source/store-place.js';
import { jsonProblem } from './json-problem.js';

export interface ServeFlags {
  readonly sqs: number | undefined;
  readonly beanstalk: number | undefined;
  readonly host?: string;
  readonly allowUnauthenticated?: boolean;
  readonly config?: string;
}

interface ServeOptions {
  readonly gateway: GatewayOptions;
  readonly store: StoreSettings;
  readonly historyMaxAgeMs: number | undefined;
}

export type StoreSettings = DatabaseSettings & { readonly backup?: BackupOptions };
type Config = Partial<GatewayOptions> & StoreSettings & { readonly historyMaxAgeMs?: number };
type Environment = CommandContext['env'];

const CONFIG_KEYS = [
  'queues',
  'sqs',
  'beanstalk',
  'host',
  'retention',
  'historyMaxAgeMs',
  'migrate',
  'acceptDataLoss',
  'backup',
];
const VARIABLES = ['HOLDFAST_SQS_KEY', 'HOLDFAST_SQS_SECRET'];

/** How each option is set without a file. */
const SOURCES = new Map([
  ['sqs.port', '--sqs <port>'],
  ['sqs.credentials', `the variables ${VARIABLES.join(' and ')}`],
  ['beanstalk.port', '--beanstalk <port>'],
  ['beanstalk.allowUnauthenticated', '--allow-unauthenticated'],
  ['host', '--host <address>'],
]);

/** Merges the flags and variables into the file's options, and validates the result. @throws CommandError */
export function serveOptions(flags: ServeFlags, env: Environment): ServeOptions {
  const config = (flags.config === undefined ? {} : readConfigFile(flags.config)) as Config;
  try {
    checkOptions({ argument: '--config', owner: '--config' }, config, CONFIG_KEYS);
    const { queues, sqs, beanstalk, host, historyMaxAgeMs, ...store } = config;
    checkedRetention(store.retention);
    for (const option of ['migrate', 'acceptDataLoss'] as const) checkBoolean(option, store[option]);
    if (historyMaxAgeMs !== undefined) checkHistoryAge('historyMaxAgeMs', historyMaxAgeMs);
    return { gateway: gatewayOptions(config, flags, env), store, historyMaxAgeMs };
  } catch (error) {
    throw optionError(error, flags);
  }
}

/** Adds to an error about an option where the user can change it. Returns other errors unchanged. */
export function optionError(cause: unknown, { config }: ServeFlags): unknown {
  const inFile = config === undefined ? 'See: holdfast serve --help' : `Correct it in ${config}.`;
  if (cause instanceof InvalidDefaultsError) {
    // The last sentence is advice for applications.
    return new CommandError(EXIT.usage, cause.message.replace(/ Fix "defaults" in .*$/, ''), inFile, { cause });
  }
  if (!(cause instanceof InvalidArgumentError)) return cause;
  const source = SOURCES.get(cause.argument);
  const nextStep = source ? `To set ${cause.argument}, use ${source}${config ? ` or edit ${config}` : ''}.` : inFile;
  const isSystemError = cause.cause !== undefined;
  return new CommandError(isSystemError ? EXIT.unreadable : EXIT.usage, cause.message, nextStep, { cause });
}

function gatewayOptions(config: Config, flags: ServeFlags, env: Environment): GatewayOptions {
  const { queues = '*' } = config;
  const { host = config.host, allowUnauthenticated } = flags;
  const sqs = withPort('sqs', config.sqs, flags.sqs);
  const beanstalk = withPort('beanstalk', config.beanstalk, flags.beanstalk);
  if (sqs === undefined && beanstalk === undefined) {
    throw new CommandError(EXIT.usage, 'No port was given.', 'Add --sqs <port>, --beanstalk <port> or both.');
  }
  const options = {
    queues,
    host,
    sqs: sqs && { ...sqs, ...credentialsIn(env) },
    beanstalk: beanstalk && { ...beanstalk, ...(allowUnauthenticated && { allowUnauthenticated }) },
  };
  checkGatewayOptions(options);
  return options;
}

function withPort<Options extends { readonly port: number }>(
  protocol: string,
  options: Options | undefined,
  port: number | undefined,
): Options | { readonly port: number } | undefined {
  if (options !== undefined) checkObject(protocol, options);
  return port === undefined ? options : { ...options, port };
}

/** Empty variables are an error too: a secret that failed to load must not turn authentication off. */
function credentialsIn(env: Environment): Pick<NonNullable<GatewayOptions['sqs']>, 'credentials'> {
  const [accessKeyId, secretAccessKey] = VARIABLES.map((name) => env[name]);
  if (accessKeyId && secretAccessKey) return { credentials: { accessKeyId, secretAccessKey } };
  if (accessKeyId === undefined && secretAccessKey === undefined) return {};
  const message = `${VARIABLES.find((name) => !env[name])} is missing or empty.`;
  throw new CommandError(EXIT.usage, message, `Set both ${VARIABLES.join(' and ')}, or neither.`);
}

/** @throws CommandError, which never quotes the file, because it may contain credentials */
function readConfigFile(path: string): unknown {
  const text = readText(path);
  try {
    return JSON.parse(text);
  } catch {
    const nextStep = 'Write an object such as {"queues":{"images":{}}}, without comments or trailing commas.';
    throw new CommandError(EXIT.usage, `--config ${path} ${describeProblem(text)}.`, nextStep);
  }
}

function describeProblem(text: string): string {
  if (text.trim() === '') return 'is empty';
  if (text.includes('\0'))
    return 'contains null bytes, so it may be UTF-16 without a byte order mark. Save it as UTF-8';
  const problem = jsonProblem(text);
  return `is not valid JSON${problem ? ` at ${problem}` : ''}`;
}

function readText(path: string): string {
  try {
    const bytes = readFileSync(expandHome(path));
    return decoderFor(bytes).decode(bytes);
  } catch (cause) {
    const message = `Cannot read --config ${path} (${toJobError(cause).message}).`;
    throw new CommandError(EXIT.unreadable, message, 'Give the path of a JSON file in UTF-8.', { cause });
  }
}
