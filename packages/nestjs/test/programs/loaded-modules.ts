// Processes one job, and prints the URL of every file that the application's thread has loaded.
import { Session } from 'node:inspector';
import {
  getQueueToken,
  HoldfastAdminModule,
  HoldfastModule,
  logStore,
  Processor,
  type Queue,
  WorkerHost,
} from '@holdfast/nestjs';
import { NestFactory } from '@nestjs/core';

@Processor('mail')
class Mail extends WorkerHost {
  async process(): Promise<void> {}
}

const imports = [
  HoldfastModule.forRoot({ store: logStore({ directory: process.env.QUEUE_DIRECTORY! }) }),
  HoldfastModule.registerQueue({ name: 'mail' }),
];
if (process.argv.includes('--dashboard')) imports.push(HoldfastAdminModule.forRoot({ path: '/queues' }));

const app = await NestFactory.createApplicationContext(
  { module: class App {}, imports, providers: [Mail] },
  { logger: ['error'] },
);
const queue = app.get<Queue>(getQueueToken('mail'));
const { id } = await queue.enqueue('send', {});
await queue.waitFor(id);
await app.close();

const urls: string[] = [];
const session = new Session();
session.connect();
session.on('Debugger.scriptParsed', ({ params }) => urls.push(params.url));
session.post('Debugger.enable');
session.disconnect();
console.log(urls.join('\n'));
