/** Reads the parameters of a request. As in SQS, unknown ones are ignored and `null` means absent. */
import { isUtf8 } from 'node:buffer';
import { InvalidArgumentError } from '@holdfast/contract';
import { checkInteger } from '@holdfast/contract/internal';
import { SqsError } from './sqs-error.js';

export type Input = Readonly<Record<string, unknown>>;

/** The inclusive bounds of SQS. Durations are in seconds. */
export const BOUNDS = {
  DelaySeconds: [0, 900],
  MaxNumberOfMessages: [1, 10],
  MaxResults: [1, 1000],
  VisibilityTimeout: [0, 43_200],
  WaitTimeSeconds: [0, 20],
} as const;

/** Far more than a valid request has. Parsing megabytes of tiny values would stall the process. */
const VALUES_MAX = 4096;
const [QUOTE, BACKSLASH, COMMA, BRACKET, BRACE] = Buffer.from('"\\,[{');

export function parseInput(body: Buffer): Input {
  if (body.length > VALUES_MAX && countValues(body) > VALUES_MAX) {
    throw new SqsError('SerializationException', `The request must have at most ${VALUES_MAX} JSON values.`);
  }
  const input = isUtf8(body) ? parseObject(body.toString() || '{}') : undefined;
  if (input === undefined) throw new SqsError('SerializationException', 'The request must be a JSON object in UTF-8.');
  return input;
}

export function parseObject(json: string): Input | undefined {
  try {
    const value: unknown = JSON.parse(json);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function countValues(json: Buffer): number {
  let count = 0;
  let isInString = false;
  for (let index = 0; index < json.length; index++) {
    const byte = json[index];
    if (byte === BACKSLASH) index++;
    else if (byte === QUOTE) isInString = !isInString;
    else if (!isInString && (byte === COMMA || byte === BRACKET || byte === BRACE)) count++;
  }
  return count;
}

export function missing(name: string): never {
  throw new SqsError('MissingParameter', `The parameter ${name} is required and cannot be empty.`);
}

export function requiredText(input: Input, name: string): string {
  return textOf(input, name) || missing(name);
}

export function textOf(input: Input, name: string): string | undefined {
  return read(input, name, isText, 'a string');
}

export function textsOf(input: Input, name: string): string[] {
  return read(input, name, (value) => Array.isArray(value) && value.every(isText), 'a list of strings') ?? [];
}

export function objectOf(input: Input, name: string): Input {
  return read(input, name, isObject, 'an object') ?? {};
}

export function objectsOf(input: Input, name: string): Input[] {
  return read(input, name, (value) => Array.isArray(value) && value.every(isObject), 'a list of objects') ?? [];
}

export function integerOf(input: Input, name: keyof typeof BOUNDS): number | undefined {
  const value = (input[name] ?? undefined) as number | undefined;
  const [min, max] = BOUNDS[name];
  if (value !== undefined) checkInteger(name, value, min, max);
  return value;
}

function read<Value>(
  input: Input,
  name: string,
  isValid: (value: unknown) => boolean,
  kind: string,
): Value | undefined {
  const value = input[name] ?? undefined;
  if (value !== undefined && !isValid(value)) throw new InvalidArgumentError(name, value, kind);
  return value as Value | undefined;
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}

function isObject(value: unknown): value is Input {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
