import compress from '@fastify/compress';
import cookie from '@fastify/cookie';
import type { INestApplication } from '@nestjs/common';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import type { FastifyReply } from 'fastify';

/** In a workspace with several versions of Fastify, the plugin extends the types of only one. */
export type Reply = FastifyReply & { setCookie(name: string, value: string): unknown };

export function createAdapter() {
  return new FastifyAdapter();
}

export async function addPlugins(app: INestApplication) {
  const fastify = app.getHttpAdapter().getInstance();
  await fastify.register(compress, { threshold: 0, customTypes: /^text\// });
  await fastify.register(cookie);
}

export function setCookie(reply: Reply) {
  reply.setCookie('seen', 'yes');
}
