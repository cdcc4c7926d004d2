import { type ChildProcess, fork } from 'node:child_process';
import type { Isolate, IsolateEnd, StartIsolate } from './isolate.js';
import { isFromIsolate, type Thrown, type ToIsolate } from './isolate-messages.js';
import { pack } from './portable-values.js';
import { HAS_PROCESS_GROUPS, killGroup } from './process-group.js';
import { toThrown } from './thrown-errors.js';

/** Starts isolates as child processes that share this process's stdout and stderr. */
export function processIsolates(entry: string, module: string): StartIsolate {
  return (receive) => {
    const child = fork(entry, [module, String(process.pid)], {
      execArgv: inheritedArguments(process.execArgv),
      // The child leads a process group, which the programs that it starts join.
      detached: HAS_PROCESS_GROUPS,
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    child.unref();
    child.channel?.unref();
    let uncaught: Thrown | undefined;
    child.on('message', (message: unknown) => {
      if (!isFromIsolate(message)) return;
      if (message.kind === 'uncaught') uncaught = message.thrown;
      receive(message);
    });
    const isolate: Isolate = {
      gone: goneOf(child).then((end) => (uncaught === undefined ? end : { ...end, uncaught })),
      // Send errors are ignored: `gone` reports that the child has exited.
      post: (message: ToIsolate) => {
        if (child.connected) child.send(pack(message), () => {});
      },
      kill: () => {
        if (HAS_PROCESS_GROUPS && child.pid !== undefined) killGroup(child.pid);
        else child.kill('SIGKILL');
      },
    };
    return isolate;
  };
}

/** Returns the Node options that are safe to pass to a child. */
export function inheritedArguments(execArgv: readonly string[]): string[] {
  return execArgv.filter((argument, index) => {
    if (NOT_INHERITED.test(argument)) return false;
    return !WITH_VALUE.test(argument) && !WITH_VALUE.test(execArgv[index - 1] ?? '');
  });
}

/** Debugger options, whose port this process already uses, and options that evaluate code. */
const NOT_INHERITED = /^--(inspect|input-type=|eval=|print=)/;
/**
 * The same kinds of option with a separate value. The value must be dropped too, or the child would run it as its
 * script.
 */
const WITH_VALUE = /^(-e|--eval|-p|--print|-pe|--input-type|--inspect-port|--inspect-publish-uid)$/;

/** Waits for both `exit` and `disconnect`, which arrive in either order. */
async function goneOf(child: ChildProcess): Promise<IsolateEnd> {
  const silent = new Promise<void>((resolve) => child.once('disconnect', resolve));
  const end = await new Promise<IsolateEnd>((resolve) => {
    // Usually a failed spawn, after which there is no `exit` event.
    child.once('error', (error) => resolve({ exitCode: -1, uncaught: toThrown(error) }));
    child.once('exit', (exitCode, signal) => {
      resolve(signal === null ? { exitCode: exitCode ?? -1 } : { signal });
    });
  });
  if (child.connected) await silent;
  return end;
}
