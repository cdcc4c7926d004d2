import { openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileScript } from './compile-program.js';
import { temporaryDirectory } from './temporary-directory.js';

interface Started {
  readonly program: ChildProgram;
  readonly directory: string;
  readonly again: (environment: Record<string, string>) => ChildProgram;
}

const script = await compileScript('draining-app.ts');

/** Starts `programs/draining-app.ts` and waits until the named jobs are running. */
async function start(environment: {
  JOBS: string;
  GRACE_MS?: string;
  HOOKS?: string;
  PLATFORM?: string;
}): Promise<Started> {
  const directory = temporaryDirectory();
  const again = (more: Record<string, string>) => new ChildProgram(script, { QUEUE_DIRECTORY: directory, ...more });
  const program = again(environment);
  const jobs = environment.JOBS.split(',').filter(Boolean);
  await Promise.all([
    program.waitForOutput(/^up/),
    ...jobs.map((job) => program.waitForOutput(new RegExp(`^${job} began`))),
  ]);
  return { program, directory, again };
}

async function jobsIn(directory: string, name: string) {
  const store = await openLogStore({ directory });
  const { kind } = (await store.storage()).recovery;
  const { rows } = await store.browse({ queue: 'work', name }, { limit: 200 });
  const leases = await store.leases(10);
  await store.close();
  return { kind, rows, leases };
}

describe('SIGTERM', () => {
  it.each(['on', 'off'])(
    'lets a job outlast its lease and enqueue 100 more, with shutdown hooks %s',
    async (HOOKS) => {
      const { program, directory } = await start({ JOBS: 'long', HOOKS });
      program.signal('SIGTERM');
      expect(await program.ended).toBe('SIGTERM');
      expect((await jobsIn(directory, 'long')).rows).toMatchObject([{ state: 'completed', attempts: 1 }]);
      const { rows, kind } = await jobsIn(directory, 'later');
      expect(rows).toHaveLength(100);
      expect(program.lines.filter((line) => line.includes('Closed the job store'))).toHaveLength(1);
      expect(kind).toBe('clean');
    },
    60_000,
  );

  it('sent twice still releases a job that ignores its signal, and the next process claims it immediately', async () => {
    const { program, directory, again } = await start({ JOBS: 'unresponsive,failing', GRACE_MS: '100' });
    program.signal('SIGTERM');
    program.signal('SIGTERM');
    expect(await program.ended).toBe('SIGTERM');
    expect(await jobsIn(directory, 'unresponsive')).toMatchObject({
      kind: 'clean',
      leases: [],
      rows: [{ state: 'ready', attempts: 0 }],
    });
    expect((await jobsIn(directory, 'failing')).rows).toMatchObject([{ state: 'ready', attempts: 0 }]);
    const next = again({ JOBS: '' });
    await next.waitForOutput(/^unresponsive began/);
  }, 60_000);
});

it.each(['express', 'fastify'])(
  'app.close() lets the process exit: %s',
  async (PLATFORM) => {
    const { program } = await start({ JOBS: 'unresponsive,failing', GRACE_MS: '100', PLATFORM });
    program.signal('SIGUSR2');
    expect(await program.ended).toBe(0);
  },
  60_000,
);
