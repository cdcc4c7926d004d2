import { expect } from 'vitest';
import { rigTests } from './test-database.js';

const it = rigTests({ sweepMs: 60_000 });
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const BY = { actor: 'olga' };

it('a job that went to another queue and back before it could be replaced has given up its key, and stays as it was', async (rig) => {
  const store = await rig.open();
  const keyed = { ...JOB, dedupe: { key: 'report', onConflict: 'replace' } } as const;
  const id = (await store.enqueue([keyed]))[0]?.id ?? '';
  const { transaction, commit } = await rig.begin();
  const detour = ['other', 'mail'];
  const late: typeof transaction = {
    async run(text, values) {
      if (/ready force index \(primary\).*for update/s.test(text))
        for (const queue of detour.splice(0)) await store.transfer({ ids: [id] }, queue, BY);
      return transaction.run(text, values);
    },
  };
  const [answer] = await store.enqueue([{ ...keyed, payload: '{"new":true}' }], { transaction: late });
  await commit();
  expect(await store.enqueue([keyed])).toMatchObject([{ id: answer?.id, outcome: 'replaced' }]);
  expect(await store.job(id)).toMatchObject({ queue: 'mail', state: 'ready', payload: '{}' });
});
