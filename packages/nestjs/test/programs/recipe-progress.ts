// Runs docs/recipes/live-progress.md, and shuts down with an open stream while another application shares the log.
import 'reflect-metadata';
import { getQueueToken, HoldfastModule, logStore } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { map, timeout } from 'rxjs';
import { ProgressController } from './progress.controller.js';

@Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore({ directory: process.env.DIRECTORY ?? '' }) }),
    HoldfastModule.registerQueue({ name: 'exports' }),
  ],
  controllers: [ProgressController],
})
class AppModule {}

async function read(response: Response) {
  const lines = (await response.text()).split('\n').filter((line) => /^(data|event):/.test(line));
  return { status: response.status, type: response.headers.get('content-type'), lines };
}

const other = await NestFactory.createApplicationContext(AppModule, { logger: false });
const app = await NestFactory.create(AppModule, { logger: false });
// Common interceptors, which would wrap the events of an @Sse route and end it.
app.useGlobalInterceptors({
  intercept: (_, next) =>
    next.handle().pipe(
      timeout(1),
      map((body) => ({ body })),
    ),
});
await app.listen(0, '127.0.0.1');
const { id } = await app.get(getQueueToken('exports')).enqueue('customers', null);
const url = `${await app.getUrl()}/exports/${id}/progress`;
const response = await fetch(url);
const updates = response.clone().body?.getReader();
for (let text = ''; !text.includes('data:');) text += Buffer.from((await updates?.read())?.value ?? 'data:');

// A browser can reconnect after the hooks have run, but before the server has closed.
const adapter = app.getHttpAdapter();
const close = adapter.close.bind(adapter);
let late: unknown;
adapter.close = async () => {
  late = await read(await fetch(url));
  return close();
};
await app.close();
console.log(`streams ${JSON.stringify({ open: await read(response), late })}`);
await other.close();
