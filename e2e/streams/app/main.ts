// Runs the manual's code as a worker, or as a web process on Express or Fastify.
import 'reflect-metadata';
import cors from '@fastify/cors';
import { getQueueToken, HoldfastModule, logStore } from '@holdfast/nestjs';
import { postgresStore } from '@holdfast/store-postgres';
import { Body, Controller, type INestApplication, Module, Post, UnauthorizedException } from '@nestjs/common';
import { ModuleRef, NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { builds } from './builds.js';
import { chats } from './chats.js';

const { ROLE, PAGE_ORIGIN = '', STORE = '' } = process.env;
const location = JSON.parse(STORE);
const revokedTokens = new Set<string>();

@Controller('test')
class TestController {
  constructor(private readonly modules: ModuleRef) {}

  @Post('queue')
  async call(@Body() { queue, method, args }: { queue: string; method: string; args: unknown[] }) {
    const target = this.modules.get(getQueueToken(queue), { strict: false });
    return { result: await Reflect.apply(Reflect.get(target, method), target, args) };
  }

  @Post('revoke')
  revoke(@Body('token') token: string) {
    revokedTokens.add(token);
    return {};
  }
}

@Module({
  imports: [
    HoldfastModule.forRoot({
      store: 'directory' in location ? logStore(location) : postgresStore(location),
      workers: ROLE === 'worker',
      // The test decides when a retry begins.
      defaults: { backoff: { kind: 'fixed', baseMs: 3_600_000, jitter: 'none' } },
    }),
    ...[...chats.queues, ...builds.queues].map((name) => HoldfastModule.registerQueue({ name })),
  ],
  controllers: [...chats.controllers, ...builds.controllers, TestController],
  providers: [...chats.providers, ...builds.providers],
})
class AppModule {}

/** A token is a user's name and an optional suffix, such as `ada.2`. `EventSource` has to send it as a cookie. */
async function listen(app: INestApplication): Promise<void> {
  app.useGlobalGuards({
    canActivate(context) {
      const request = context.switchToHttp().getRequest();
      const token = (request.headers.authorization ?? request.headers.cookie)?.replace(/^(Bearer |token=)/, '');
      if (token === undefined || revokedTokens.has(token)) throw new UnauthorizedException();
      request.user = { id: token.split('.')[0] };
      return true;
    },
  });
  await app.enableShutdownHooks().listen(0, '127.0.0.1');
  process.send?.(await app.getUrl());
}

const options = { logger: ['error' as const, 'warn' as const] };
if (ROLE === 'express') {
  const app = await NestFactory.create<NestExpressApplication>(AppModule, options);
  app.useBodyParser('json', { limit: '10mb' });
  await listen(app);
} else if (ROLE === 'fastify') {
  const { FastifyAdapter } = await import('@nestjs/platform-fastify');
  const app = await NestFactory.create<NestFastifyApplication>(AppModule, new FastifyAdapter(), options);
  // Unlike `enableCors`, the plugin sets its headers only on Fastify's reply.
  await app.register(cors, { origin: PAGE_ORIGIN, credentials: true });
  await listen(app);
} else {
  await NestFactory.createApplicationContext(AppModule, options);
  process.send?.('ready');
}
