import type { INestApplication } from '@nestjs/common';
import { ExpressAdapter } from '@nestjs/platform-express';
import compression from 'compression';
import type { Response } from 'express';

export type Reply = Response;

export function createAdapter() {
  return new ExpressAdapter();
}

export async function addPlugins(app: INestApplication) {
  app.use(compression({ threshold: 0 }));
}

export function setCookie(response: Reply) {
  response.cookie('seen', 'yes');
}
