import { type ChildProcess, fork } from 'node:child_process';
import { deserialize } from 'node:v8';
import { toJobError } from '../queue/errors/job-error.js';
import type { Isolate, IsolateEnd, StartIsolate } from './isolate.js';
import { type FromIsolate, isFromIsolate, type Thrown, type ToIsolate } from './isolate-messages.js';
import { toThrown } from './thrown-errors.js';

/** Isolates that are processes of their own. What they print goes where this process prints. */
export function processIsolates(entry: string, module: string): StartIsolate {
  return (hear) => {
    const child = fork(entry, [module, String(process.pid)], {
      execArgv: inheritedArguments(process.execArgv),
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    child.unref();
    child.channel?.unref();
    let uncaught: Thrown | undefined;
    child.on('message', (message: unknown) => {
      if (!isFromIsolate(message)) return;
      if (message.kind === 'uncaught') uncaught = message.thrown;
      hear(message.kind === 'returned' ? readResult(message) : message);
    });
    const isolate: Isolate = {
      gone: goneOf(child).then((end) => (uncaught === undefined ? end : { ...end, uncaught })),
      // One that is gone hears nothing, which its end says.
      post: (message: ToIsolate) => {
        if (child.connected) child.send(message, () => {});
      },
      kill: () => void child.kill('SIGKILL'),
    };
    return isolate;
  };
}

/** Reading takes more stack than writing, so a result may come that is too deep. */
function readResult({ run, value }: Extract<FromIsolate, { kind: 'returned' }>): FromIsolate {
  try {
    return { kind: 'returned', run, value: deserialize(value as Uint8Array) };
  } catch (error) {
    return { kind: 'lostResult', run, why: toJobError(error).message };
  }
}

/** Those of Node that a child may have too. */
export function inheritedArguments(execArgv: readonly string[]): string[] {
  return execArgv.filter((argument, index) => {
    if (NOT_INHERITED.test(argument)) return false;
    return !WITH_VALUE.test(argument) && !WITH_VALUE.test(execArgv[index - 1] ?? '');
  });
}

/** What a debugger listens on is taken by this process; and what kind of code would be evaluated. */
const NOT_INHERITED = /^--(inspect|input-type=|eval=|print=)/;
/** The word behind these goes with them: a child would run it instead of its own entry. */
const WITH_VALUE = /^(-e|--eval|-p|--print|-pe|--input-type|--inspect-port|--inspect-publish-uid)$/;

/** Its exit and the end of its messages come in no order. */
async function goneOf(child: ChildProcess): Promise<IsolateEnd> {
  const silent = new Promise<void>((resolve) => child.once('disconnect', resolve));
  const end = await new Promise<IsolateEnd>((resolve) => {
    // Mostly one that the system did not start: then there is no exit, and this says why.
    child.once('error', (error) => resolve({ exitCode: -1, uncaught: toThrown(error) }));
    child.once('exit', (exitCode, signal) => {
      resolve(signal === null ? { exitCode: exitCode ?? -1 } : { signal });
    });
  });
  if (child.connected) await silent;
  return end;
}
