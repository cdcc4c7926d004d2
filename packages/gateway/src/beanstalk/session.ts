import type { Socket } from 'node:net';
import { InvalidArgumentError, InvalidJobError, InvalidPayloadError, StoreFullError } from '@holdfast/contract';
import { toJobError } from '@holdfast/core/internal';
import type { BeanstalkParts } from './beanstalk-parts.js';
import type { Command } from './command-reader.js';
import { Consumer } from './consumer.js';
import { DEFAULT_TUBE, delayMsOf, ORIGIN } from './jobs.js';
import { type Reply, yaml } from './replies.js';
import type { ClientStatus } from './statistics.js';
import { WatchList } from './watch-list.js';

const INPUT_ERRORS = [InvalidArgumentError, InvalidJobError, InvalidPayloadError];

/** Executes the commands of one connection. */
export class Session {
  readonly consumer: Consumer;
  readonly #parts: BeanstalkParts;
  readonly #watchList: WatchList;
  readonly #status: ClientStatus;

  constructor(parts: BeanstalkParts, socket: Socket) {
    this.#parts = parts;
    this.#watchList = new WatchList(parts);
    const watched = this.#watchList.tubes;
    this.#status = { used: DEFAULT_TUBE, watched, isProducer: false, isWorker: false, isWaiting: false };
    this.consumer = new Consumer(parts, socket, this.#status, this.#watchList);
    parts.statistics.addClient(this.#status);
    socket.on('close', () => parts.statistics.removeClient(this.#status));
  }

  /** Never rejects. Errors are logged, because replies cannot carry a reason. */
  async execute(command: Command): Promise<Reply> {
    this.#parts.statistics.countCommand(command.name);
    try {
      return (await this.#parts.running.run(command.body.length, () => this.#dispatch(command))) ?? 'OUT_OF_MEMORY';
    } catch (cause) {
      const tube = command.name === 'put' ? this.#status.used : command.tube;
      const problem = `The beanstalkd command ${command.name} failed${tube && ` for the tube '${tube}'`}.`;
      this.#parts.reportError(new Error(`${problem} ${toJobError(cause).message}`, { cause }));
      if (cause instanceof StoreFullError) return 'OUT_OF_MEMORY';
      return INPUT_ERRORS.some((type) => cause instanceof type) ? 'BAD_FORMAT' : 'INTERNAL_ERROR';
    }
  }

  #dispatch(command: Command): Reply | Promise<Reply> {
    const { jobs, statistics } = this.#parts;
    const { tube, numbers } = command;
    const { used, watched } = this.#status;
    const number = numbers[0];
    // biome-ignore format: a line for each command
    switch (command.name) {
      case 'put': return this.#put(command);
      case 'reserve': return this.consumer.reserve(Number.POSITIVE_INFINITY);
      case 'reserve-with-timeout': return this.consumer.reserve(number * 1000);
      case 'delete': return this.#delete(number);
      case 'release': return this.consumer.release(number, numbers[1], numbers[2]);
      case 'bury': return this.consumer.bury(number);
      case 'touch': return this.consumer.touch(number);
      case 'use': return this.#use(tube);
      case 'watch': return this.#watchList.watch(tube === DEFAULT_TUBE ? tube : jobs.requireQueue(tube).name);
      case 'ignore': return this.#watchList.ignore(tube);
      case 'peek': return jobs.peek(number);
      case 'peek-ready': return jobs.peekFirst(used, 'ready');
      case 'peek-delayed': return jobs.peekFirst(used, 'scheduled');
      case 'peek-buried': return jobs.peekFirst(used, 'dead');
      case 'kick': return jobs.kick(used, number).then((count) => `KICKED ${count}`);
      case 'kick-job': return jobs.kickJob(number).then((isKicked) => (isKicked ? 'KICKED' : 'NOT_FOUND'));
      case 'stats': return statistics.ofServer().then(yaml);
      case 'stats-job':
        return jobs.find(number).then((job) => job ? yaml(statistics.ofJob(number, job)) : 'NOT_FOUND');
      case 'stats-tube':
        return statistics.tubes(tube).then(([one]) => one ? yaml(statistics.ofTube(one)) : 'NOT_FOUND');
      case 'list-tubes': return statistics.tubes().then((tubes) => yaml(tubes.map(({ name }) => name)));
      case 'list-tube-used': return `USING ${used}`;
      case 'list-tubes-watched': return yaml([...watched]);
      case 'pause-tube': return this.#pause(tube, delayMsOf(numbers[1]));
      default: return 'UNKNOWN_COMMAND';
    }
  }

  /** Accepts any tube. Otherwise a pipelined `put` would go to the previous tube instead of being rejected. */
  #use(tube: string): Reply {
    this.#status.used = tube;
    return `USING ${tube}`;
  }

  async #put(command: Command): Promise<Reply> {
    this.#status.isProducer = true;
    const number = await this.#parts.jobs.put(this.#status.used, command);
    this.#parts.statistics.countInTube(this.#status.used, 'total-jobs');
    return `INSERTED ${number}`;
  }

  async #delete(number: number): Promise<Reply> {
    const tube = await this.consumer.delete(number);
    if (tube === undefined) return 'NOT_FOUND';
    this.#parts.statistics.countInTube(tube, 'cmd-delete');
    return 'DELETED';
  }

  async #pause(name: string, forMs: number): Promise<Reply> {
    const { store, jobs, statistics } = this.#parts;
    const [tube] = await statistics.tubes(name);
    if (tube === undefined) return 'NOT_FOUND';
    if (jobs.requireQueue(name).options.names) {
      throw new InvalidArgumentError('tube', 'A pause would also stop jobs outside its names. Use the dashboard.');
    }
    // A client must not shorten or end an operator's pause.
    if (tube.paused === undefined || tube.paused.actor === ORIGIN.actor) {
      await (forMs === 0 ? store.resume(name, ORIGIN) : store.pause(name, ORIGIN, { forMs }));
    }
    if (forMs > 0 || tube.paused) statistics.countInTube(name, 'cmd-pause-tube');
    return 'PAUSED';
  }
}
