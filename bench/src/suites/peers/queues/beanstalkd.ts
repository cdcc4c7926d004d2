import { execFileSync } from 'node:child_process';
import type { Order } from '../../../load/order.js';
import type { PeerWorker } from '../../../load/peer.js';
import { ATTEMPTS_MAX } from '../compared-queue.js';
import type { Entrant } from '../entrant.js';
import { beanstalkdCommand } from '../servers/beanstalk-server.js';
import { BeanstalkConnection, type BeanstalkReply } from './beanstalk-connection.js';
import { directoryBytes } from './disk-bytes.js';

const RESERVE = 'reserve\r\n';
const PRIORITY = 1024;
const TIME_TO_RUN_SECONDS = 60;
const PROTOCOL = 'https://github.com/beanstalkd/beanstalkd/blob/master/doc/protocol.txt';

export const beanstalkd: Entrant = {
  name: 'beanstalkd',
  title: 'beanstalkd, binlog fsynced',
  server: { kind: 'beanstalkd' },
  afterPowerCut: 'every job',
  settings: [
    {
      setting: '-b and -f 0: the binlog is synced at each write',
      why: 'by default it is synced every 50 ms, and without -b jobs are in memory only',
      source: 'https://github.com/beanstalkd/beanstalkd/blob/master/doc/beanstalkd.1',
    },
    {
      setting: 'puts are pipelined on one connection',
      why: 'the protocol has no bulk command',
      source: PROTOCOL,
    },
    {
      setting: 'one connection per running job; delete and the next reserve are sent together',
      why: 'reserve blocks its connection, and the server is designed for many connections',
      source: PROTOCOL,
    },
    {
      setting: 'attempts are counted with stats-job, and a job is buried after its last attempt',
      why: 'the server has no attempt limit',
      source: PROTOCOL,
    },
  ],
  drainJobs: 15_000,
  async open({ server }) {
    const { port, directory } = server!;
    const connection = await BeanstalkConnection.open(port);
    return {
      version: execFileSync(beanstalkdCommand()!, ['-v'], { encoding: 'utf8' }).trim(),
      async enqueue(order) {
        expectWord(await connection.send(putCommand(order)), 'INSERTED');
      },
      async enqueueMany(orders) {
        const replies = await Promise.all(connection.sendAll(orders.map(putCommand)));
        for (const reply of replies) expectWord(reply, 'INSERTED');
      },
      work: (concurrency, handler) => new BeanstalkWorker(port, concurrency, handler),
      async counts() {
        const figures = await statistics(connection, 'stats-tube default\r\n');
        const of = (name: string) => figures.get(`current-jobs-${name}`) ?? 0;
        return { unfinished: of('ready') + of('reserved') + of('delayed'), failed: of('buried') };
      },
      diskBytes: async () => directoryBytes(directory!),
      close: async () => connection.close(),
    };
  },
};

class BeanstalkWorker implements PeerWorker {
  readonly #handler: (order: Order) => Promise<void>;
  readonly #connections: Promise<BeanstalkConnection>[];
  readonly #loops: Promise<void>[];
  /** Connections that are waiting for a job and can be closed safely. */
  readonly #idle = new Set<BeanstalkConnection>();
  #closing = false;

  constructor(port: number, concurrency: number, handler: (order: Order) => Promise<void>) {
    this.#handler = handler;
    this.#connections = Array.from({ length: concurrency }, () => BeanstalkConnection.open(port));
    this.#loops = this.#connections.map(async (opened) => this.#loop(await opened));
  }

  async close(): Promise<void> {
    this.#closing = true;
    await Promise.all(this.#connections);
    for (const connection of this.#idle) connection.close();
    await Promise.all(this.#loops);
  }

  async #loop(connection: BeanstalkConnection): Promise<void> {
    let reserved = connection.send(RESERVE);
    for (
      let job = await this.#job(connection, reserved);
      job !== undefined;
      job = await this.#job(connection, reserved)
    ) {
      const [ended, next] = connection.sendAll([await this.#run(connection, job), RESERVE]);
      reserved = next!;
      await ended;
    }
    connection.close();
  }

  /** Returns `undefined` if the worker closes while waiting. */
  async #job(connection: BeanstalkConnection, reserved: Promise<BeanstalkReply>): Promise<BeanstalkReply | undefined> {
    this.#idle.add(connection);
    if (this.#closing) connection.close();
    try {
      return await reserved;
    } catch (error) {
      if (this.#closing) return undefined;
      throw error;
    } finally {
      this.#idle.delete(connection);
    }
  }

  /** Runs the handler and returns the command that settles the job. */
  async #run(connection: BeanstalkConnection, { words, body }: BeanstalkReply): Promise<string> {
    const id = words[1]!;
    try {
      await this.#handler(JSON.parse(body!.toString()));
      return `delete ${id}\r\n`;
    } catch {
      const releases = (await statistics(connection, `stats-job ${id}\r\n`)).get('releases') ?? 0;
      return releases + 1 < ATTEMPTS_MAX ? `release ${id} ${PRIORITY} 0\r\n` : `bury ${id} ${PRIORITY}\r\n`;
    }
  }
}

function putCommand(order: Order): string {
  const body = JSON.stringify(order);
  return `put ${PRIORITY} 0 ${TIME_TO_RUN_SECONDS} ${Buffer.byteLength(body)}\r\n${body}\r\n`;
}

function expectWord({ words }: BeanstalkReply, wanted: string): void {
  if (words[0] !== wanted) throw new Error(`beanstalkd replied "${words.join(' ')}", but ${wanted} was expected.`);
}

/** Parses the YAML `name: number` lines of a stats command. */
async function statistics(connection: BeanstalkConnection, command: string): Promise<Map<string, number>> {
  const { body } = await connection.send(command);
  const lines = body?.toString().split('\n') ?? [];
  return new Map(
    lines.flatMap((line) => {
      const [name, value] = line.split(': ');
      return name === undefined || value === undefined ? [] : [[name, Number(value)] as const];
    }),
  );
}
