import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';
import { add, claim, WITHIN } from './backup-fixture.js';

/** Kills the processes of a shared log at random, and checks a restore after each kill. */
export async function checkKills({ path, to, restore, open }, random): Promise<void> {
  const writers = [];
  async function start() {
    const [name, reports] = [`writer ${writers.length}`, []];
    const child = fork(new URL('writer.mjs', import.meta.url), [path('log'), to, name], {
      execArgv: ['--no-warnings'],
    });
    const exited = once(child, 'exit');
    const kill = () => (child.kill('SIGKILL') ? exited : undefined);
    onTestFinished(kill);
    child.on('message', (report) => reports.push(report));
    writers.push({ name, reports });
    await expect.poll(() => reports.at(-1)?.copiedAtMs > reports[0]?.atMs, WITHIN).toBe(true);
    return kill;
  }
  const running = [await start()];
  for (let round = 0; round < 6; round++) {
    running.push(await start());
    await setTimeout(random.fraction() * 400);
    for (const kill of running.splice(random.pick([0, running.length - 1]), random.pick([1, 1, 2]))) await kill();
    const all = writers.flatMap(({ reports }) => reports);
    const copiedAtMs = Math.max(...all.map((report) => report.copiedAtMs));
    await restore(`restored ${round}`);
    const store = await open(`restored ${round}`, null);
    for (const { name, reports } of writers) {
      const numbers = [];
      for (let jobs = await claim(store, name); jobs.length > 0; jobs = await claim(store, name))
        numbers.push(...jobs.map((job) => Number(job.name)));
      expect(numbers).toEqual([...numbers.keys()]);
      expect(numbers.length).toBeGreaterThanOrEqual(reports.filter(({ atMs }) => atMs < copiedAtMs).length);
    }
    const [fresh] = await add(store, 'fresh').then(() => claim(store));
    expect(all.filter(({ id, token }) => id === fresh.id || token >= fresh.token)).toEqual([]);
    await store.close();
  }
}
