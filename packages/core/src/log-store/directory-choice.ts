/**
 * Chooses the directory for a path that came through an environment file or a script, and still has what a shell would
 * have removed or expanded. Earlier releases used such a path literally, so what they stored there must stay in use.
 */

import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { escapedText } from '@holdfast/contract/internal';
import { parseSegmentName } from './log/format/segment-name.js';

type Warn = (message: string) => void;

interface Mistake {
  readonly problem: string;
  correct(path: string): string;
}

/** In the order in which they are corrected. */
const MISTAKES: readonly Mistake[] = [
  { problem: 'a line break', correct: (path) => path.replaceAll(/[\r\n]/g, '') },
  {
    problem: 'a space or an invisible character at its start or end',
    correct: (path) => path.replaceAll(/^[\s\p{Cc}\p{Cf}]+|[\s\p{Cc}\p{Cf}]+$/gu, ''),
  },
  { problem: 'quotes around it', correct: (path) => path.replace(/^(["'])\s*(.*?)\s*\1$/, '$2') },
  {
    problem: 'a home directory that no shell has expanded',
    correct: (path) => path.replace(/^(?:~|\$HOME|\$\{HOME\})(?=$|[/\\])(.*)/, (_, rest) => join(homedir(), rest)),
  },
  {
    problem: 'the form of a URL',
    correct: (path) => (/^file:\/\/\/[^%]*$/.test(path) ? fileURLToPath(path) : path),
  },
];

/** A store is opened repeatedly while it is locked, and a command chooses its directory before it opens the store. */
const warned = new Set<string>();

/** Returns `given` unless it is a path with a mistake. Warns once for each such path. */
export function chooseLogDirectory<Given>(given: Given, warn: Warn): Given | string {
  return typeof given === 'string' ? choose('log', given, holdsLog, warn) : given;
}

/** Like `chooseLogDirectory`, for the location of a backup, which has always been trimmed. */
export function chooseBackupDirectory<Given>(given: Given, warn: Warn): Given | string {
  const isPath = typeof given === 'string' && !/^\s*\w{2,}:|:\/\//.test(given);
  return isPath ? choose('backup', given.trim(), existsSync, warn) : given;
}

export function holdsLog(directory: string): boolean {
  try {
    return readdirSync(directory).some((name) => parseSegmentName(name) !== undefined);
  } catch {
    // A directory that cannot be read may hold a log.
    return existsSync(directory);
  }
}

function choose(kind: string, given: string, isInUse: (path: string) => boolean, warn: Warn): string {
  const problems: string[] = [];
  let intended = given;
  for (const { problem, correct } of MISTAKES) {
    const corrected = correct(intended);
    if (corrected !== intended) problems.push(problem);
    intended = corrected;
  }
  if (problems.length === 0) return given;
  const reason = reasonToKeep(kind, given, intended, isInUse);
  const outcome = reason === undefined ? `${shown(intended)} instead. Correct the path.` : `${shown(given)}, ${reason}`;
  if (!warned.has(given))
    warn(`The ${kind} directory ${escapedText(given)} has ${problems.join(' and ')}. Using ${outcome}`);
  warned.add(given);
  return reason === undefined ? intended : given;
}

/** Says why the path is used literally, and what to do. @returns `undefined` if the intended path is used */
function reasonToKeep(
  kind: string,
  given: string,
  intended: string,
  isInUse: (path: string) => boolean,
): string | undefined {
  if (intended === '') return 'because the path has nothing else. Set another path, and move the directory there.';
  if (isInUse(given)) {
    return isInUse(intended)
      ? `because it already holds a ${kind}. Another one is in ${shown(intended)}, and is not used. Correcting the path would switch to it.`
      : `because it already holds a ${kind}. Stop the application, move it to ${shown(intended)}, and then correct the path.`;
  }
  if (isInUse(intended)) return undefined;
  // The script that sets the path may also have created or mounted the directory.
  if (existsSync(given))
    return `because it exists. Stop the application, move it to ${shown(intended)}, and then correct the path.`;
  if (!isWritable(resolve(intended)))
    return `because ${shown(intended)} is not writable. Set another path, and move the directory there.`;
  return undefined;
}

/** A directory that does not exist yet is writable if it can be created. */
function isWritable(path: string): boolean {
  if (!existsSync(path) && dirname(path) !== path) return isWritable(dirname(path));
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function shown(path: string): string {
  return escapedText(resolve(path));
}
