import { Redis } from 'ioredis';
import { forEachJob, type Transport } from './plan.js';

/** Redis Streams have no end, so the writer marks it with an entry. */
const END = 'end';

export function openRedis(port: number): Transport {
  const server = { host: '127.0.0.1', port };
  return {
    work(load, produce) {
      const client = new Redis({ ...server, enableAutoPipelining: true });
      void forEachJob(load, async (job) => {
        const write = (value: string): void => void client.xadd(String(job), '*', 'v', value);
        await produce(job, write);
        write(END);
      });
    },
    enqueue: async (jobs) => Array.from({ length: jobs }, (_, job) => String(job)),
    async *read(id) {
      // A blocking read occupies its connection.
      const client = new Redis(server);
      for (let after = '0'; ;) {
        const [, entries] = (await client.xread('COUNT', 1000, 'BLOCK', 0, 'STREAMS', id, after))![0]!;
        const values = entries.map(([, [, value]]) => value!);
        yield values.filter((value) => value !== END);
        if (values.at(-1) === END) return client.disconnect();
        after = entries.at(-1)![0];
      }
    },
  };
}
