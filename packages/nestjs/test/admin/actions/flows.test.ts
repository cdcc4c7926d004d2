import { type FlowDetail, type JobResponse, UnrecoverableError } from '@holdfast/contract';
import { retentionOf } from '@holdfast/contract/internal';
import { Flows, Queue, startCoordinator, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { start } from '../limits/limits-fixture.js';

/** A flow in which `resize` follows `fetch`. Once `work` is called, the first run of `fetch` dies. */
async function startWithFlow() {
  const app = await start();
  const { store, get } = app;
  const media = new Queue('media', { store });
  const flows = new Flows({ store });
  const drafts = { fetch: media.draft('fetch', {}), resize: media.draft('resize', {}, { after: ['fetch'] }) };
  const { id, jobs } = await flows.enqueue(drafts, { name: 'thumbnail' });
  const runs: string[] = [];
  const handler = ({ name }: { name: string }) => {
    if (runs.push(name) === 1) throw new UnrecoverableError('Cannot read https://app:hunter2@files.example/a');
  };
  const flow = async (): Promise<FlowDetail> => (await get(`flows/${id}`).expect(200)).body.flow;
  return {
    ...{ ...app, media, flows, id, jobs, runs, flow },
    job: async (jobId: string): Promise<JobResponse> => (await get(`jobs/${jobId}`).expect(200)).body,
    until: (state: string) => expect.poll(async () => (await flows.get(id))?.state).toBe(state),
    work() {
      const worker = startWorker({ store, queue: 'media', handler });
      onTestFinished(async () => void (await worker.close()));
    },
  };
}

it('lists a flow, and says what its suspended job waits for', async () => {
  const { get, post, job, id, jobs } = await startWithFlow();
  expect((await get('flows?state=running')).body.flows).toMatchObject([{ id, name: 'thumbnail' }]);
  expect((await get('flows?state=dead')).body.flows).toEqual([]);
  expect(await job(jobs.resize)).toMatchObject({
    flow: { key: 'resize', flow: { id } },
    why: [{ kind: 'waitsForDependencies', total: { value: 1 }, jobs: [{ key: 'fetch', jobId: jobs.fetch }] }],
  });
  await post(`jobs/${jobs.resize}/actions/runNow`, {}).expect(409);
});

it('says that the callback of an open batch waits for the seal', async () => {
  const { flows, media, job, clock } = await startWithFlow();
  const batch = await flows.openBatch({ callback: media.draft('report', {}), sealWithinMs: 5000 });
  const { why } = await job(batch.callbackId);
  expect(why).toMatchObject([{ kind: 'waitsForDependencies', sealByMs: clock.now() + 5000 }]);
});

it('redacts the error of a dead flow, and retries the flow but not a dependant alone', async () => {
  const { get, post, job, flow, until, work, runs, id, jobs } = await startWithFlow();
  work();
  await until('dead');
  const dead = [await flow(), await job(jobs.resize)] as const;
  expect(dead[0].members[0]!.error!.message).toContain('[redacted]');
  expect(JSON.stringify(dead)).not.toContain('hunter2');
  expect(dead[1].flow!.cause).toEqual({ key: 'fetch', jobId: jobs.fetch });
  expect((await post(`jobs/${jobs.resize}/actions/redrive`, {}).expect(409)).body.detail).toContain('Retry its flow');

  await post(`flows/${id}/actions/retry`, { reason: 'fixed' }).expect(200);
  await until('completed');
  expect(runs).toEqual(['fetch', 'fetch', 'resize']);
  expect((await get('activity')).body.entries).toMatchObject([
    { act: 'retryFlow', actor: 'olga', reason: 'fixed', target: { flow: id }, outcome: { done: 1 } },
  ]);
});

it('lets an operator cancel a flow, but not a viewer', async () => {
  const { post, user, store, id, jobs } = await startWithFlow();
  user.role = 'viewer';
  await post(`flows/${id}/actions/cancel`, {}).expect(403);
  user.role = 'operator';
  expect((await post(`flows/${id}/actions/cancel`, {}).expect(200)).body.outcome.done).toBe(2);
  expect(await store.jobStates(Object.values(jobs))).toEqual(['cancelled', 'cancelled']);
});

it('lets only an admin delete a flow, and only once it has ended', async () => {
  const { get, post, user, store, work, until, id, jobs } = await startWithFlow();
  const remove = () => post(`flows/${id}/actions/remove`, {});
  user.role = 'operator';
  await remove().expect(403);
  user.role = 'admin';
  expect((await remove().expect(409)).body.code).toBe('FLOW_RUNNING');
  work();
  await until('dead');
  await remove().expect(200);
  await get(`flows/${id}`).expect(404);
  expect(await store.jobStates(Object.values(jobs))).toEqual(['missing', 'missing']);
  expect((await get('activity')).body.entries).toContainEqual(
    expect.objectContaining({ act: 'removeFlow', status: 'done', target: { flow: id } }),
  );
});

it('rejects unknown flows and invalid queries, and records nothing', async () => {
  const { get, post } = await start();
  for (const id of ['nothing', '%00', '%2F', 'x'.repeat(2000)]) {
    expect((await get(`flows/${id}`).expect(404)).body.code).toBe('FLOW_NOT_FOUND');
    await post(`flows/${id}/actions/retry`, {}).expect(404);
  }
  for (const query of ['state=leased', 'limit=0', 'cursor=%00', 'queue=a']) await get(`flows?${query}`).expect(400);
  expect((await get('activity')).body.entries).toEqual([]);
});

it('reports when the dead members of a flow are deleted, counting from its end', async () => {
  const { store, flows, clock, get, job, killNext } = await startWithFlow();
  const sync = new Queue('sync', { store });
  const { jobs } = await flows.enqueue({ first: sync.draft('push', {}), second: sync.draft('push', {}) });
  const { ageMs } = retentionOf(await store.retentionInForce(), 'sync').dead;
  const listed = async () => (await get('jobs?state=dead')).body.rows.map((row) => row.keptUntilMs);
  await killNext();
  expect(await listed()).toEqual([clock.now() + ageMs]);
  await clock.advance(ageMs + 1);
  expect(await listed()).toEqual([undefined]);

  await killNext();
  const coordinator = startCoordinator({ store, clock });
  await coordinator.runUntilIdle();
  await coordinator.close();
  const keptUntilMs = clock.now() + ageMs;
  expect(await listed()).toEqual([keptUntilMs, keptUntilMs]);
  expect((await job(jobs.first)).job).toMatchObject({ keptUntilMs });
});
