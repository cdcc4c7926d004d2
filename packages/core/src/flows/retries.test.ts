import { BatchSealedError, RequestMismatchError, Snooze, StoreFailedError } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { BY, FlowFixture, numbered } from '../../test/flows/flow-fixture.js';
import { startWorker } from '../start-worker.js';
import { JobDependencies } from './job-dependencies.js';

/** Runs a worker for the jobs with one name. @returns what each run saw of its dependencies or batch */
function workOn({ store, clock }: FlowFixture, name: string, then = (_runs: number) => {}): unknown[] {
  const seen: unknown[] = [];
  const worker = startWorker({
    store,
    clock,
    queue: 'work',
    handlers: { [name]: async (_, run) => then(seen.push((await run.batch()) ?? (await run.dependencies()))) },
  });
  onTestFinished(() => worker.close({ graceMs: 0 }));
  return seen;
}

/** A diamond followed by E, in which A has completed and B is dead. */
async function brokenDiamond(ifFailed: 'stop' | 'run' = 'stop') {
  const fixture = new FlowFixture();
  const e = fixture.queue.draft('e', null, { after: ['d'], ifFailed });
  const flow = await fixture.flows.enqueue({ ...fixture.diamond(), e });
  await fixture.complete('a');
  await fixture.kill('b');
  return { fixture, ...flow };
}

describe('a failed dependant', () => {
  it('names the dependency that is still dead', async () => {
    const { fixture, id, jobs } = await brokenDiamond();
    await fixture.kill('c');
    await fixture.redrive(jobs.b);
    expect(await fixture.states(id)).toBe('running: completed ready dead dead dead');
    for (const job of [jobs.d, jobs.e]) expect((await fixture.store.job(job))?.lastError?.message).toContain(jobs.c);
  });

  it('does not die again while the dependency that it names is dead', async () => {
    const { fixture, jobs } = await brokenDiamond();
    await fixture.kill('c');
    await fixture.redrive(jobs.c);
    expect((await fixture.store.metrics()).totals.dead).toBe(4);
  });

  it('is cancelled with its other dependency', async () => {
    const { fixture, id, jobs } = await brokenDiamond();
    await fixture.queue.cancel([jobs.c]);
    await fixture.advance(0);
    expect(await fixture.states(id)).toBe('dead: completed dead cancelled cancelled cancelled');
  });

  it.each(['b', 'd'] as const)('is cancelled when the dead job %s is deleted', async (key) => {
    const { fixture, jobs } = await brokenDiamond();
    await fixture.queue.remove([jobs[key]]);
    await fixture.advance(0);
    expect(await fixture.store.job(jobs.e)).toMatchObject({ state: 'cancelled', cancelCause: 'dependency' });
  });

  it.each(['retry', 'search'])('is cancelled by a %s after its cause was deleted in the store', async (trigger) => {
    const { fixture, id, jobs } = await brokenDiamond();
    await fixture.store.remove({ ids: [jobs.b] }, BY);
    await (trigger === 'retry' ? fixture.flows.retry(id) : new JobDependencies(fixture.store).afterRemoval());
    await fixture.advance(0);
    expect(await fixture.states(id)).toBe('running: completed dead ready cancelled cancelled');
  });

  it('is revived although more jobs have failed than a commit can decide on', async () => {
    const fixture = new FlowFixture();
    const after = (index: number) => (index === 0 ? [] : [`job-${index - 1}`]);
    const chain = numbered(1100, (index) => fixture.queue.draft('link', null, { after: after(index) }));
    const { id, jobs } = await fixture.flows.enqueue(chain);
    await fixture.kill('link');
    expect((await fixture.flows.get(id))?.counts.dead).toBe(1100);
    await fixture.redrive(jobs['job-0']!);
    expect(await fixture.store.queues()).toMatchObject([{ counts: { ready: 1, dead: 0 }, suspended: 1099 }]);
  });
});

describe('a job that runs in any case', () => {
  it('is not released by a failed dependency whose cause has been retried', async () => {
    const fixture = new FlowFixture();
    const { id, jobs } = await fixture.flows.enqueue({ ...fixture.diamond('run'), c: fixture.queue.draft('c', null) });
    await fixture.kill('a');
    await fixture.queue.redrive([jobs.a]);
    await fixture.complete('c');
    expect(await fixture.states(id)).toBe('running: ready suspended completed suspended');
  });

  it.each(['ready', 'dead'])('waits for a retried dependency although it was %s', async (state) => {
    const { fixture, id, jobs } = await brokenDiamond('run');
    if (state === 'dead') await fixture.kill('e');
    await fixture.flows.retry(id);
    const seen = workOn(fixture, 'e');
    await fixture.advance(2000);
    await fixture.queue.runNow([jobs.e]);
    await fixture.advance(2000);
    expect(seen).toEqual([]);
    await fixture.complete('b', 'c', 'd');
    await fixture.advance(5000);
    expect(seen).toMatchObject([{ d: { state: 'completed' } }]);
  });

  it.each([
    ['complete', { completed: 1, dead: 0 }],
    ['kill', { completed: 0, dead: 1 }],
  ] as const)('waits as a callback until a retried job ends (%s)', async (end, counts) => {
    const fixture = new FlowFixture();
    const batch = await fixture.flows.openBatch({ callback: fixture.queue.draft('report', null) });
    await batch.add([fixture.queue.draft('row', null)]);
    await batch.seal();
    for (const name of ['row', 'report']) await fixture.kill(name);
    const seen = workOn(fixture, 'report');
    await fixture.queue.redrive('allDead');
    await fixture.advance(2000);
    await fixture[end]('row');
    await fixture.advance(2000);
    expect(seen).toMatchObject([counts]);
  });
});

describe('the expiry of a dependant', () => {
  async function retried(ifFailed: 'stop' | 'run') {
    const fixture = new FlowFixture();
    const b = fixture.queue.draft('b', null, { after: ['a'], expiresInMs: 3000, ifFailed });
    const { id, jobs } = await fixture.flows.enqueue({ a: fixture.queue.draft('a', null), b });
    await fixture.kill('a');
    await fixture.redrive(jobs.a);
    return { fixture, id };
  }

  it.each(['stop', 'run'] as const)('outlasts the retry of its dependency, with ifFailed: %s', async (ifFailed) => {
    const { fixture, id } = await retried(ifFailed);
    const seen = workOn(fixture, 'b');
    await fixture.advance(3000);
    await fixture.complete('a');
    await fixture.advance(3000);
    expect([seen, await fixture.states(id)]).toEqual([[], 'cancelled: completed cancelled']);
  });

  it('is checked again, without using an attempt, if the store fails', async () => {
    const { fixture, id } = await retried('stop');
    await fixture.complete('a');
    const read = vi.spyOn(fixture.store, 'job').mockRejectedValue(new StoreFailedError('unknown', 'No connection.'));
    workOn(fixture, 'b');
    await fixture.advance(100);
    read.mockRestore();
    await fixture.advance(6000);
    expect(await fixture.states(id)).toBe('cancelled: completed cancelled');
  });

  it('is not ended by a claim that was released before the check', async () => {
    const { fixture, id } = await retried('stop');
    await fixture.advance(3000);
    await fixture.complete('a');
    const leases = await fixture.store.claim({ queues: ['work'], limit: 1, leaseMs: 1000, worker: 'closing' });
    expect(await fixture.store.release(leases.map(({ id, token }) => ({ id, token })))).toEqual(['ok']);
    const seen = workOn(fixture, 'b');
    await fixture.advance(3000);
    expect([seen, await fixture.states(id)]).toEqual([[], 'cancelled: completed cancelled']);
  });

  it('ends with its first start', async () => {
    const { fixture, id } = await retried('stop');
    await fixture.complete('a');
    workOn(fixture, 'b', (runs) => {
      if (runs === 1) throw new Snooze(4000);
    });
    await fixture.advance(6000);
    expect(await fixture.states(id)).toBe('completed: completed completed');
  });
});

describe('a batch with a requestId', () => {
  async function fill({ flows, queue }: FlowFixture, pages: number[][]) {
    const batch = await flows.openBatch({ callback: queue.draft('report', null), requestId: 'import' });
    const ids = await Promise.all(pages.map((rows) => batch.add(rows.map((row) => queue.draft('row', row)))));
    return { batch, ids };
  }

  it('adds each page once, however far the earlier attempts got', async () => {
    const fixture = new FlowFixture();
    const pages = [[1, 2], [1, 2], [], [3]];
    await fill(fixture, pages.slice(0, 1));
    const sealed = await fill(fixture, pages);
    await sealed.batch.seal();
    const repeated = await fill(fixture, pages);
    await repeated.batch.seal();
    expect(repeated).toEqual(sealed);
    expect((await fixture.flows.list()).flows).toMatchObject([{ counts: { total: 5 } }]);
    await expect(fill(fixture, [...pages, [4]])).rejects.toThrow(BatchSealedError);
  });

  it('rejects different jobs, and a flow with the same requestId', async () => {
    const fixture = new FlowFixture();
    await fill(fixture, [[1]]);
    await expect(fill(fixture, [[2]])).rejects.toThrow(RequestMismatchError);
    const flow = fixture.flows.enqueue({ callback: fixture.queue.draft('report', null) }, { requestId: 'import' });
    await expect(flow).rejects.toThrow(RequestMismatchError);
  });
});
