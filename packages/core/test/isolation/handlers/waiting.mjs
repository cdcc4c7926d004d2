import { openLogStore, Queue } from '@holdfast/core';

export default {
  invoice: () => 'pdf',
  async order({ payload: directory }) {
    const store = await openLogStore({ directory, shared: true });
    try {
      const queue = new Queue('work', { store });
      return await queue.waitFor((await queue.enqueue('invoice', null)).id);
    } finally {
      await store.close();
    }
  },
};
