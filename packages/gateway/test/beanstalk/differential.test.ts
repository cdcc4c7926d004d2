import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it, type TestContext } from 'vitest';
import { openStore, STORE_KINDS, serve } from '../harness.js';
import { Client, eventually, fieldsOf, put } from './client.js';

const SEED = chooseSeed();
const SCRIPTS = { log: 30, postgres: 10, mysql: 10 };
const STEPS = 40;
/** These depend on time, or are documented to differ. */
const UNCOMPARED_FIELDS = ['id', 'age', 'time-left', 'pause-time-left', 'current-jobs-urgent'];
const MALFORMED = [
  '',
  'nothing',
  'use -a',
  'use a b',
  'watch a*',
  'delete x',
  'peek -1',
  'bury 1',
  'stats x',
  'kick x',
  'put 4294967296 0 0 1',
  'put 0 0 0',
  'put 0 0 0 1 ',
];

/** Three connections to a server. Commands and replies call the nth job `#n`. */
class Side {
  readonly clients: Client[];
  readonly numbers: string[] = [];

  constructor(port: number) {
    this.clients = [new Client(port), new Client(port), new Client(port)];
  }

  async send(client: number, command: string): Promise<string> {
    const numbered = command.replace(/^(\S+) #(\d+)/, (_, name, job) => `${name} ${this.numbers[job] ?? 2 ** 60}`);
    const reply = await this.clients[client]!.send(numbered);
    if (reply.startsWith('INSERTED')) this.numbers.push(reply.split(' ')[1]!);
    if (command === 'list-tubes-watched') return reply.split('\n').sort().join();
    if (!reply.startsWith('OK')) {
      return reply.replace(/(?<=^(?:INSERTED|FOUND|RESERVED) )\d+/, (number) => `#${this.numbers.indexOf(number)}`);
    }
    const fields = fieldsOf(reply);
    for (const field of UNCOMPARED_FIELDS) if (field in fields) fields[field] = '';
    if (fields.kicks !== '0' && fields.buries !== '0') delete fields.reserves;
    if (fields.state !== 'delayed') delete fields.delay;
    return Object.entries(fields).sort().join(' ');
  }
}

/** Yields commands with their connections, and receives the replies. */
function* script(random: SeededRandom, tubes: string[]): Generator<[number, string], void, string> {
  for (const client of [0, 1]) {
    for (const command of [`use ${tubes[0]}`, `watch ${tubes[0]}`, 'ignore default']) yield [client, command];
  }
  // Jobs that return to a tube lose their place among equal priorities, so a script has either ties or such jobs.
  const hasTies = random.chance(0.25);
  const priorities: number[] = [];
  const lastReserved = [0, 0];
  for (let step = 1; step <= STEPS; step++) {
    const client = Number(random.chance(0.25));
    const job = random.chance(0.7) ? lastReserved[client]! : random.below(priorities.length + 1);
    const unique = random.below(100) * 100 + step;
    const priority = hasTies ? random.pick([0, 1, 2 ** 32 - 1]) : unique;
    const terms = `${priority} ${random.chance(0.3) ? unique * 1000 : 0}`;
    const body = Buffer.from(random.bytes(random.below(6))).toString('latin1');
    const puts = [put(body, `${terms} ${random.pick([60, 600])}`)];
    const tube = random.pick(tubes);
    const kinds = [
      puts,
      puts,
      ['reserve-with-timeout 0'],
      ['reserve-with-timeout 0', `bury #${job} ${priorities[job] ?? 0}`],
      [`delete #${job}`, `touch #${job}`, `peek #${job}`, `stats-job #${job}`],
      hasTies ? puts : [`release #${job} ${terms}`, `kick ${random.below(3)}`, `kick-job #${job}`],
      ['peek-ready', 'peek-delayed', 'peek-buried', `stats-tube ${tube}`],
      [
        `use ${tube}`,
        `watch ${tube}`,
        `ignore ${tube}`,
        'list-tube-used',
        'list-tubes-watched',
        random.pick(MALFORMED),
      ],
    ];
    const reply = yield [client, random.pick(random.pick(kinds))];
    if (reply.startsWith('INSERTED')) priorities.push(priority);
    if (reply === 'RELEASED') priorities[job] = priority;
    if (reply.startsWith('RESERVED')) lastReserved[client] = Number(/\d+/.exec(reply));
  }
}

async function compare(seed: number, gatewayPort: number, referencePort: number): Promise<void> {
  const sides = [new Side(gatewayPort), new Side(referencePort)];
  const tubes = [`a${seed}`, `b${seed}`];
  // beanstalkd resets the counters of a tube that nobody refers to.
  for (const side of sides) for (const tube of tubes) await side.send(2, `watch ${tube}`);
  const commands = script(new SeededRandom(seed), tubes);
  let history = `HOLDFAST_SEED=${seed}\n`;
  for (let next = commands.next(); !next.done;) {
    const [client, command] = next.value;
    const [actual, expected] = await Promise.all(sides.map((side) => side.send(client, command)));
    history += `${JSON.stringify([client, command, expected])}\n`;
    expect(actual, history).toBe(expected);
    // The order of burials has a resolution of one millisecond.
    if (actual === 'BURIED') await setTimeout(2);
    next = commands.next(expected!);
  }
  for (const { socket } of sides.flatMap(({ clients }) => clients)) socket.destroy();
}

async function startBeanstalkd(context: TestContext): Promise<number> {
  if (spawnSync('beanstalkd', ['-v']).error) context.skip('beanstalkd is not installed');
  const placeholder = createServer();
  await once(placeholder.listen(0, '127.0.0.1'), 'listening');
  const { port } = placeholder.address() as AddressInfo;
  await once(placeholder.close(), 'close');
  const child = spawn('beanstalkd', ['-l', '127.0.0.1', '-p', String(port)], { stdio: 'ignore' });
  context.onTestFinished(() => void child.kill('SIGKILL'));
  await eventually(() => new Client(port).stats()).toMatchObject({ pid: String(child.pid) });
  return port;
}

it.for(STORE_KINDS)(
  `replies on %s equal beanstalkd's (HOLDFAST_SEED=${SEED})`,
  { timeout: 300_000 },
  async (kind, context) => {
    const referencePort = await startBeanstalkd(context);
    const { beanstalkPort, errors } = await serve(context, { store: await openStore(context, kind) });
    const length = Number(process.env.HOLDFAST_BEANSTALK_SCRIPTS ?? SCRIPTS[kind]);
    const seeds = Array.from({ length }, (_, index) => SEED + index).values();
    const run = async () => {
      for (const seed of seeds) await compare(seed, beanstalkPort, referencePort);
    };
    await Promise.all(Array.from({ length: 15 }, run));
    const [actual, expected] = await Promise.all(
      [beanstalkPort, referencePort].map((port) => new Client(port).stats()),
    );
    expect(Object.keys(actual!)).toEqual(Object.keys(expected!));
    expect(errors).toEqual([]);
  },
);
