import { spawnSync } from 'node:child_process';
import { beforeEach, expect, it } from 'vitest';

beforeEach((context) => context.skip(process.platform === 'win32', 'Windows has no signals'));

/** Runs `code` in a process that stays alive until a signal ends it. Returns its output lines, and how it ended. */
function run(code: string, prefix: string[] = []): (string | number | null)[] {
  const program = `
    import { setTimeout } from 'node:timers/promises';
    import { addSignalShutdown as add, removeSignalShutdown as remove } from '${new URL('stop-signals.ts', import.meta.url)}';
    const raise = (signal) => process.kill(process.pid, signal);
    const shutdown = (name) => async (signal) => console.log(await setTimeout(1, name + ' closed on ' + signal));
    setInterval(() => {}, 1000);
    ${code}`;
  const [command, ...words] = [...prefix, process.execPath, '--input-type=module', '--eval', program];
  const ended = spawnSync(command, words, { encoding: 'utf8', timeout: 50_000, killSignal: 'SIGKILL' });
  return [...ended.stdout.split('\n').filter(Boolean), ended.signal ?? ended.status];
}

it.each(['SIGTERM', 'SIGINT'])('closes every application, even if one fails, before %s ends the process', (signal) => {
  const code = `add(() => Promise.reject(new Error('failed'))); add(shutdown('a')); add(shutdown('b')); raise('${signal}');`;
  expect(run(code)).toEqual([`a closed on ${signal}`, `b closed on ${signal}`, signal]);
});

it('ignores further signals while it shuts down', () => {
  const code = `
    const last = Promise.withResolvers();
    process.on('SIGUSR2', last.resolve);
    add(async () => {
      for (const signal of ['SIGTERM', 'SIGINT', 'SIGUSR2']) raise(signal);
      await last.promise;
      console.log('closed');
    });
    raise('SIGTERM');`;
  expect(run(code)).toEqual(['closed', 'SIGTERM']);
});

it.each([
  ['an earlier listener', 'process.on("SIGTERM", own); add(closeStore);'],
  ['an earlier listener that runs once', 'process.once("SIGTERM", own); add(closeStore);'],
  ['a later listener that runs once', 'add(closeStore); process.once("SIGTERM", own);'],
])('leaves the shutdown to %s', (_, listen) => {
  const code = `
    const closeStore = async () => console.log('cut short');
    async function own() {
      await shutdown('application')('its own');
      remove(closeStore);
      process.off('SIGTERM', own);
      raise('SIGTERM');
    }
    ${listen}
    raise('SIGTERM');`;
  expect(run(code)).toEqual(['application closed on its own', 'SIGTERM']);
});

it('lets jobs finish before the hooks of signal-exit clean up', () => {
  const code = `
    import { onExit } from '${import.meta.resolve('signal-exit')}';
    onExit(() => console.log('cleaned up'));
    add(shutdown('a'));
    raise('SIGTERM');`;
  expect(run(code)).toEqual(['a closed on SIGTERM', 'cleaned up', 'SIGTERM']);
});

it('shuts down after another exit hook that waits to be the only listener', () => {
  const code = `
    process.on('SIGTERM', function hook() {
      if (process.listenerCount('SIGTERM') > 1) return;
      console.log('hook');
      process.off('SIGTERM', hook);
      raise('SIGTERM');
    });
    add(shutdown('a'));
    raise('SIGTERM');`;
  expect(run(code)).toEqual(['hook', 'a closed on SIGTERM', 'SIGTERM']);
});

it('listens until the last application has closed', () => {
  const code = `
    const [a, b] = [shutdown('a'), shutdown('b')];
    for (const each of [a, b, b]) add(each);
    for (const each of [a, b]) {
      console.log(String(process.listenerCount('SIGTERM') + process.listenerCount('SIGINT')));
      remove(each);
    }
    raise('SIGTERM');`;
  expect(run(code)).toEqual(['2', '2', 'SIGTERM']);
});

it('exits as process 1, which a signal cannot end', (context) => {
  const container = ['unshare', '--pid', '--kill-child'];
  const canUnshare = spawnSync(container[0], [...container.slice(1), 'true']).status === 0;
  context.skip(!canUnshare, 'it needs root and unshare');
  expect(run(`add(shutdown('a')); raise('SIGTERM');`, container)).toEqual(['a closed on SIGTERM', 143]);
});
