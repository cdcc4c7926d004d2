import { describedKey } from '../../described-value.js';
import { InvalidArgumentError } from '../../errors.js';
import { mustBe, unknownOption } from '../../messages.js';

/** Names a value whose message differs from the error's `argument`, which is stable across releases. */
export interface NamedValue {
  readonly argument: string;
  /** What received the value, such as `registerQueue()`. */
  readonly owner?: string;
  /** Absent for the owner's options as a whole. */
  readonly path?: string;
}

/** What a validation error is about. A string is both the path in the message and the error's `argument`. */
export type Subject = string | NamedValue;

/** The options object of a call. */
export function optionsOf(call: string, argument = `the options of ${call}`): NamedValue {
  return { argument, owner: `${call}()` };
}

/** Options that no single call receives, such as those of a worker. @param owner Starts the error's message. */
export function optionsFor(owner: string): NamedValue {
  return { argument: `the options of ${owner}`, owner };
}

export function optionOf(options: Subject, path: string): NamedValue {
  const parent = named(options);
  return { ...parent, argument: `${path} of ${parent.argument}`, path };
}

/** @param problem Follows the subject's path, and has no final period. */
export function invalidArgument(subject: Subject, problem: string, hint?: string): InvalidArgumentError {
  const { argument, owner, path = 'options' } = named(subject);
  const sentence = owner === undefined ? `${path} ${problem}.` : `${owner}: ${path} ${problem}.`;
  return new InvalidArgumentError(argument, hint === undefined ? sentence : `${sentence} ${hint}`);
}

export function invalidValue(
  subject: Subject,
  received: unknown,
  expected: string,
  hint?: string,
): InvalidArgumentError {
  return invalidArgument(subject, mustBe(expected, received), hint);
}

export function unknownKey(subject: Subject, key: string, known: readonly string[]): InvalidArgumentError {
  return invalidOption(subject, key, unknownOption(key, known));
}

/** For an option whose name is the mistake. */
export function invalidOption(subject: Subject, key: string, problem: string, hint?: string): InvalidArgumentError {
  const parent = named(subject);
  const path = parent.path === undefined ? `option ${describedKey(key)}` : `${parent.path}.${describedKey(key)}`;
  return invalidArgument({ ...parent, argument: `An option name in ${parent.argument}`, path }, problem, hint);
}

function named(subject: Subject): NamedValue {
  return typeof subject === 'string' ? { argument: subject, path: subject } : subject;
}
