import {
  MessageChannel,
  type MessagePort,
  receiveMessageOnPort,
  Worker,
  type WorkerOptions,
} from 'node:worker_threads';

/** A thread and its private channel. */
export interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
}

/**
 * Starts a thread whose `workerData` is `data` with a `port` added. The default channel, `parentPort`, is not used,
 * because Node posts its own messages there under `--watch`, and so can any code that the thread loads.
 */
export function startThread(entry: string, data: object, options: WorkerOptions): Thread {
  const { port1, port2: port } = new MessageChannel();
  const worker = new Worker(entry, { ...options, workerData: { ...data, port }, transferList: [port] });
  return { worker, port: port1 };
}

/** Delivers every message before the thread's `error` or `exit` event. Listening does not keep the process alive. */
export function listenToThread<Message>({ worker, port }: Thread, receive: (message: Message) => void): void {
  const receiveRest = (): void => {
    for (let next = receiveMessageOnPort(port); next !== undefined; next = receiveMessageOnPort(port)) {
      receive(next.message);
    }
  };
  port.on('message', receive).unref();
  worker.prependListener('error', receiveRest).prependListener('exit', receiveRest);
}
