import { expect, it } from 'vitest';
import { startRealApp } from '../real-app.js';

const queue = 'mail';

async function start(settings = {}) {
  const authorize = () => ({ role: 'admin', actor: 'ada' });
  const app = await startRealApp('express', { authorize, allowEnqueue: true, ...settings });
  await app.store.enqueue([{ queue, name: 'receipt', payload: '{}', group: 'globex' }]);
  return app;
}

it.each(['Globex', 'globex '])('rejects an action on the group %j until it is confirmed', async (group) => {
  const { post } = await start();
  const rejected = { code: 'GROUP_MISSPELLED', detail: expect.stringContaining('Did you mean "globex"?') };
  const override = { target: { kind: 'group', queue, group }, limits: { concurrency: 1 } };
  expect((await post('groups/pause', { queue, group })).body).toMatchObject(rejected);
  expect((await post('limits/set', override)).body).toMatchObject(rejected);
  await post('groups/pause', { queue, group, allowNewGroup: true }).expect(200);
  await post('limits/set', override).expect(200);
});

it('accepts other near misses with a suggestion', async () => {
  const { get, post } = await start();
  const name = 'Unknown job name "reciept". Did you mean "receipt"?';
  const group = 'Unknown group "globx". Did you mean "globex"?';
  const line = JSON.stringify({ queue, name: 'reciept', group: 'globx', payload: {} });
  expect((await get('jobs?q=name:reciept')).body.warnings).toEqual([name]);
  expect((await post('import?preview=true', line)).body.warnings).toEqual([name, group]);
  const override = { target: { kind: 'group', queue, group: 'gloobex' }, limits: { concurrency: 1 } };
  expect((await post('limits/set', override)).body.warnings).toHaveLength(1);
  expect((await post('groups/pause', { queue, group: 'globx' }).expect(200)).body.warnings).toEqual([group]);
});

it('suggests no redacted group', async () => {
  const { get } = await start({ redact: (job) => ({ ...job, group: 'hidden' }) });
  expect((await get('jobs?queue=mail&group=globx')).text).not.toContain('globex');
});
